package dev.grapevine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.cli.console.DurationText;
import dev.grapevine.node.storage.FolderFormat;
import dev.grapevine.proto.Capability;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class CommandTest {
    @Test
    void helpAndVersionSucceed() {
        CommandRun help = CommandRun.of("--help");
        CommandRun version = CommandRun.of("--version");

        assertThat(help.exitCode()).isZero();
        assertThat(help.out()).contains("Usage: grapevine", "inspect");
        assertThat(version.out()).startsWith("grapevine ").doesNotContain("${");
        assertThat(CommandRun.of("channel", "join", "--version").out()).isEqualTo(version.out());
    }

    @Test
    void theVersionCommandNamesTheBuild() {
        assertThat(CommandRun.of("version").out())
                .startsWith(CommandRun.of("--version").out().strip() + " (commit ")
                .contains(
                        "directory format " + FolderFormat.CURRENT.number(), "protocol revision " + Capability.REVISION)
                .doesNotContain("$")
                .hasLineCount(1);
    }

    @ParameterizedTest
    @CsvSource({"dve, dev", "verson, version"})
    void aMisspeltCommandIsSuggestedFirst(String typed, String meant) {
        assertThat(CommandRun.of(typed).err()).contains("Did you mean: grapevine " + meant);
    }

    @ParameterizedTest
    @CsvSource({"chaincode query owner", "chaincode query -c trade -n claims owner"})
    void aCallWithoutVariablesNamesTheirFile(String words) {
        assertThat(CommandRun.of(words.split(" ", -1)).err()).contains(". .grapevine/org1.env");
    }

    @ParameterizedTest
    @CsvSource({"channel, info", "channel, list", "chaincode, query", "crypto, generate"})
    void onlyTheCalledSubcommandIsRead(String group, String called) {
        CommandLine command = Grapevine.commandLineFor(List.of(group, called));

        assertThat(command.getSubcommands().get(group).getSubcommands()).containsOnlyKeys(called);
    }

    @Test
    void aSubcommandThatIsReadAloneHasItsUsualHelp() {
        CommandRun.commandLine()
                .getSubcommands()
                .forEach((group, whole) -> whole.getSubcommands().forEach((called, part) -> {
                    CommandLine alone = Grapevine.commandLineFor(List.of(group, called))
                            .getSubcommands()
                            .get(group)
                            .getSubcommands()
                            .get(called);

                    assertThat(alone.getUsageMessage()).isEqualTo(part.getUsageMessage());
                }));
    }

    @Test
    void helpGroupsTheCommands() {
        assertThat(CommandRun.of("--help").out())
                .containsSubsequence(
                        "Peer:\n  node ",
                        "Channels and ledgers:\n  channel ",
                        "Cluster:\n  cluster ",
                        "Development:\n  dev ",
                        "Other:\n  version ",
                        "  help ");
    }

    @Test
    void helpShowsAnAliasOnlyInTheDescription() {
        assertThat(CommandRun.of("chaincode", "query", "--help").out())
                .contains("-n, --chaincode=NAME", "Alias: --name.")
                .containsOnlyOnce("--name");
    }

    @ParameterizedTest
    @CsvSource({"30, 30000, 30", "010, 10000, 10", "0, 0, 0", "1m30s, 90000, 90", "1.5s, 1500, 2", "1ns, 1, 1"})
    void aTimeIsSecondsOrAGoDurationAndIsNeverRoundedDown(String text, long millis, int seconds) {
        Duration duration = new DurationText().convert(text);

        assertThat(DurationText.millis(duration)).isEqualTo(millis);
        assertThat(DurationText.seconds(duration)).isEqualTo(seconds);
    }

    @ParameterizedTest
    @CsvSource({"soon", "1d", "1.5", "9223372036854775807"})
    void aMalformedTimeIsWrongUsage(String text) {
        CommandRun run = CommandRun.of("lease", "take", "job", "--duration", text);

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("--duration", "'" + text + "' is neither a duration such as 500ms");
    }

    @Test
    void wrongUsageIsTwoAndSaysWhatWouldBeRight() {
        assertThat(CommandRun.of().exitCode()).isEqualTo(2);
        CommandRun unknown = CommandRun.of("inspect", "blok", "x");
        assertThat(unknown.exitCode()).isEqualTo(2);
        assertThat(unknown.err()).contains("block");
    }

    @Test
    void whatIsNotInUtf8IsRefusedBeforeItIsStoredAnywhere() {
        CommandRun run = CommandRun.of("data", "put", "cities", "zrh", "Z\ufffdrich");

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("'Z\ufffdrich' is not valid UTF-8");
    }

    @Test
    void helpBeforeACommandIsTheSameAsBehindIt() {
        assertThat(Grapevine.asOption("help", "channel", "join")).containsExactly("channel", "join", "--help");
        assertThat(CommandRun.of("help").exitCode()).isZero();
        assertThat(CommandRun.of("help", "verify").out()).contains("Usage: grapevine verify", "--help");
    }

    @Test
    void nobodyGetsHelpForACommandThatDoesNotExist() {
        CommandRun run = CommandRun.of("help", "chanel");

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("chanel");
        assertThat(Grapevine.asOption("help", "channel", "jion")).containsExactly("help", "channel jion");
    }

    @Test
    void aCertificateWithoutItsKeyIsWrongUsage() {
        CommandRun run = CommandRun.of(
                "channel", "list", "--msp-dir=msp", "--msp-id=Org1MSP", "--tls-ca=ca.crt", "--tls-cert=own.crt");

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("--tls-key");
    }

    @Test
    void whoCallsIsAMissingOption() {
        CommandRun run = CommandRun.of("channel", "list", "--msp-dir=", "--msp-id=Org1MSP");

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err())
                .contains("give --msp-dir (or CORE_PEER_MSPCONFIGPATH)", "grapevine channel list --help")
                .hasLineCount(2);
    }

    @ParameterizedTest
    @CsvSource({"--msp-dir, nowhere", "--identity, nowhere/msp"})
    void aMissingFolderOfTheCallerIsNamedWithItsOption(String option, String missing) {
        CommandRun run = CommandRun.of("channel", "list", option, "nowhere", "--msp-id=Org1MSP");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err())
                .contains("there is no directory " + Path.of(missing).toAbsolutePath() + "; check " + option);
    }

    @Test
    void aFolderGivenForAFileIsNotCalledByTheNameOfAnError(@TempDir Path folder) {
        assertThat(CommandRun.of("inspect", "block", folder.toString()).err())
                .contains("cannot read " + folder + ": it is a directory, not a file");
        assertThat(CommandRun.of("doctor", "--config", folder.toString()).err())
                .contains("there is no " + folder.resolve("core.yaml"));
    }

    @Test
    void aFileThatIsNotThereIsAFailure() {
        CommandRun run = CommandRun.of("inspect", "block", "no-such-file.block");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err())
                .contains("grapevine: cannot read no-such-file.block: there is no file no-such-file.block");
        assertThat(run.out()).isEmpty();
    }
}
