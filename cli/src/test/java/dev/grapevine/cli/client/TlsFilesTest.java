package dev.grapevine.cli.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.cli.console.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TlsFilesTest {
    @Test
    void aFileWithoutAuthoritiesIsNamed(@TempDir Path folder) throws IOException {
        Path wrong = Files.writeString(folder.resolve("ca.crt"), "no certificate");

        assertThatThrownBy(() -> new TlsFiles(wrong, null, null).context())
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining(wrong.toString());
    }
}
