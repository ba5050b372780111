package dev.grapevine.devnet.layout;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ShellTest {
    @Test
    void eachShellGetsTheValueLiterally() {
        Map<String, Object> variables = Map.of("DIR", "O'Neil & $Co 100%");

        assertThat(Shell.POSIX.script(variables)).endsWith("\nexport DIR='O'\\''Neil & $Co 100%'\n");
        assertThat(Shell.CMD.script(variables)).endsWith("\n@set \"DIR=O'Neil & $Co 100%%\"\r\n");
        assertThat(Shell.POWERSHELL.script(variables)).endsWith("\n$env:DIR = 'O''Neil & $Co 100%'\r\n");
    }
}
