package dev.grapevine.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.cli.CommandRun;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The texts and exit codes of {@code peer} that need no peer. */
class PeerProgramTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int run(String line) {
        return PeerProgram.execute(List.of(line.split(" ")), new PrintWriter(out), new PrintWriter(err));
    }

    @Test
    void printsOneVersionThatScriptsFind() {
        assertThat(run("version")).isZero();

        assertThat(out.toString().lines().filter(line -> line.startsWith(" Version: ")))
                .containsExactly(" Version: v3.1.6");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            foo                          | unknown command "foo" for "peer"
            version x                    | trailing args detected
            node start --foo             | unknown flag: --foo
            node pause                   | Must supply channel ID
            node resume                  | Must supply channel ID
            node unjoin --channelID=     | Must supply channel ID
            node rollback -b 3           | Must supply channel ID
            node rollback -c lab -b -1   | invalid argument "-1" for "-b, --blockNumber" flag
            channel getinfo -c lab       | use 'grapevine channel info'
            lifecycle chaincode commit   | use 'grapevine chaincode deploy'
            --logging-level info channel list | Set GRAPEVINE_GO_PEER
            -o a:1 --tls=true --cafile ca.pem -clab channel getinfo | use 'grapevine channel info'
            lifecycle                    | Set GRAPEVINE_GO_PEER
            """)
    void failsWithStatusOneAndTheReason(String line, String reason) {
        assertThat(run(line)).isOne();

        assertThat(err.toString().lines().findFirst().orElseThrow())
                .startsWith("Error: ")
                .contains(reason);
        assertThat(out.toString()).isEmpty();
    }

    @Test
    void recommendsOnlyCommandsThatExist() {
        assertThat(ClientCommands.EQUIVALENTS.values().stream().distinct())
                .allSatisfy(command -> assertThat(
                                CommandRun.of((command + " --help").split(" ")).out())
                        .contains("Usage: grapevine " + command));
    }
}
