package dev.grapevine.cli.node;

import dev.grapevine.base.Printable;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.user.PeerUser;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.node.config.Settings;
import dev.grapevine.peer.StoppedPeer;
import dev.grapevine.peer.config.CoreYaml;
import dev.grapevine.peer.config.PeerConfiguration;
import dev.grapevine.peer.standalone.StandalonePeer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The commands below Fabric's {@code peer node}. */
@Command(name = "node", description = "Start a peer, or change the ledgers of a stopped one.")
final class PeerNodeCommands implements Runnable {
    @Spec
    private CommandSpec spec;

    /** Fabric's option for the channel. */
    static final class Channel {
        @Option(
                names = {"-c", "--channelID"},
                paramLabel = "CHANNEL",
                description = "The channel.")
        private @Nullable String name;

        String required() {
            if (name == null || name.isEmpty()) {
                throw new CommandFailure("Must supply channel ID");
            }
            return name;
        }
    }

    @Override
    public void run() {
        spec.commandLine().usage(spec.commandLine().getOut());
    }

    @Command(name = "start", description = "Run the peer, with the core.yaml in FABRIC_CFG_PATH.")
    void start(
            @Option(
                            names = "--peer-chaincodedev",
                            arity = "0..1",
                            paramLabel = "true|false",
                            description = "Run in chaincode dev mode.")
                    boolean devMode) {
        Signals.exitNormallyOnTermination();
        ForegroundPeer.run(coreYaml(), devMode, StandalonePeer.Probes.FABRIC);
    }

    @Command(name = "pause", description = "Make the peer start without a channel.")
    void pause(@Mixin Channel channel) {
        String name = channel.required();
        change(absent(name), peer -> peer.pause(name));
    }

    @Command(name = "resume", description = "Make the peer open a paused channel again.")
    void resume(@Mixin Channel channel) {
        String name = channel.required();
        change(absent(name), peer -> peer.resume(name));
    }

    @Command(name = "unjoin", description = "Delete a channel's blocks, state and private data.")
    void unjoin(@Mixin Channel channel) {
        String name = channel.required();
        change("unjoin channel [" + name + "]: " + absent(name), peer -> peer.unjoin(name));
    }

    @Command(name = "rebuild-dbs", description = "Drop the state of all channels, so that the next start rebuilds it.")
    void rebuild() {
        change("cannot rebuild databases", StoppedPeer::rebuildDatabases);
    }

    /** Fabric fails in the same way on every directory of v2 or later. */
    @Command(name = "upgrade-dbs", description = "Report that no upgrade is required; a start upgrades the directory.")
    void upgrade() {
        change("cannot upgrade databases", peer -> {
            throw new CommandFailure(
                    peer.hasFormatOfV1()
                            ? "the ledgers have the data format of Fabric v1, which only Fabric's own peer can upgrade"
                            : "the data format is already up to date. No upgrade is required");
        });
    }

    @Command(name = "reset", description = "Roll all channels back to their genesis blocks.")
    void reset() {
        change("cannot reset channels", StoppedPeer::reset);
    }

    @Command(name = "rollback", description = "Remove a channel's newest blocks, which the next start fetches again.")
    void rollback(
            @Mixin Channel channel,
            @Option(
                            names = {"-b", "--blockNumber"},
                            paramLabel = "N",
                            defaultValue = "0",
                            description = "The last block to keep.")
                    String block) {
        long number = unsigned(block);
        String name = channel.required();
        change("ledgerID [" + name + "] does not exist", peer -> peer.rollback(name, number));
    }

    private static long unsigned(String block) {
        try {
            return Long.parseUnsignedLong(block);
        } catch (NumberFormatException e) {
            throw new CommandFailure("invalid argument \"" + block + "\" for \"-b, --blockNumber\" flag");
        }
    }

    private static String absent(String channel) {
        return "cannot update ledger status, ledger [" + channel + "] does not exist";
    }

    /** The text {@code withoutLedgers} begins the error in a directory without ledgers. It is Fabric's text, if Fabric fails there. */
    private static void change(String withoutLedgers, StoppedPeer.Operation operation) {
        NodeCommand.activate(new LogbackLevels());
        Path coreYaml = coreYaml();
        try {
            PeerConfiguration configuration = NodeCommand.read(coreYaml, System.getenv(), CoreYaml::readAsFabric);
            PeerUser.toChange(coreYaml, configuration).become();
            StoppedPeer.change(configuration, operation);
        } catch (StoppedPeer.NoLedgersException e) {
            throw new CommandFailure(withoutLedgers + ": " + e.getMessage());
        } catch (IOException | UncheckedIOException | IllegalArgumentException | LedgerException e) {
            throw new CommandFailure(Printable.reason(e));
        }
    }

    /** Looks where Fabric does: in {@code FABRIC_CFG_PATH} if that is set, and otherwise in the current and the standard directory. */
    private static Path coreYaml() {
        String given = System.getenv().getOrDefault("FABRIC_CFG_PATH", "");
        if (!given.isEmpty() && !Files.isDirectory(Path.of(given))) {
            throw new CommandFailure("FABRIC_CFG_PATH " + given + " does not exist");
        }
        List<Path> directories = given.isEmpty()
                ? List.of(Path.of("").toAbsolutePath(), Path.of("/etc/hyperledger/fabric"))
                : List.of(Path.of(given));
        return directories.stream()
                .map(Settings::fileIn)
                .filter(Files::isRegularFile)
                .findFirst()
                .orElseThrow(() -> new CommandFailure(
                        "there is no core.yaml in " + directories + "; set FABRIC_CFG_PATH to its directory"));
    }
}
