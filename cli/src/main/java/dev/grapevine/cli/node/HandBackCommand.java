package dev.grapevine.cli.node;

import com.google.protobuf.TextFormat;
import dev.grapevine.base.Printable;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.cli.user.PeerUser;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.migration.takeover.HandBack;
import dev.grapevine.peer.StoppedPeer;
import dev.grapevine.peer.config.CoreYaml;
import dev.grapevine.peer.config.PeerConfiguration;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.MspId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Prepares the return to a replaced Go peer. */
@Command(
        name = "hand-back",
        description = {
            "Prepare the return to a replaced Go peer: give it the private data that has arrived since the takeover.",
            "Run this command while both peers are stopped. It only adds files to the Go peer's databases, and is safe"
                    + " to repeat.",
            "It lists the private data keys that will still be wrong on the Go peer. The exit code is 1 if there are"
                    + " any, or if a channel's hand-back or check fails."
        },
        mixinStandardHelpOptions = true)
public final class HandBackCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "The peer's core.yaml; by default the one in FABRIC_CFG_PATH or the current directory.")
    private @Nullable Path file;

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "100",
            description = "Number of wrong keys to list for each channel (${DEFAULT-VALUE}).")
    private long limit;

    @Option(names = "--show-keys", description = "List the wrong keys themselves, and not only their hashes.")
    private boolean showsKeys;

    private long wrongKeys;
    private boolean hasFailed;

    @Override
    public Integer call() {
        if (limit < 0) {
            throw new WrongUsage("--limit must not be negative");
        }
        try {
            Path coreYaml = NodeCommand.coreYaml(file);
            PeerConfiguration configuration = NodeCommand.read(coreYaml, System.getenv(), CoreYaml::readAsFabric);
            PeerUser.toChange(coreYaml, configuration).become();
            StoppedPeer.change(configuration, peer -> {
                HandBack handBack = peer.handBack();
                handBack.channels()
                        .forEach(channel ->
                                run(handBack, channel, configuration.node().localMspId()));
            });
        } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
            throw new CommandFailure(Printable.reason(e));
        }
        if (wrongKeys > 0) {
            print(
                    "The Go peer can correct these keys only with write sets from another member. If no member has them, start"
                            + " this peer, write or delete the keys again, and repeat this command.");
        }
        return (hasFailed || wrongKeys > 0) ? 1 : 0;
    }

    private void run(HandBack handBack, ChannelId channel, MspId organisation) {
        ChannelReport report = new ChannelReport(channel);
        try {
            handBack.run(channel, organisation, report);
        } catch (IOException | LedgerException e) {
            hasFailed = true;
            String failure = report.isHandedBack ? "the result could not be checked" : "the hand-back failed";
            spec.commandLine().getErr().println(channel + ": " + failure + ": " + Printable.reason(e));
        }
    }

    private final class ChannelReport implements HandBack.Report {
        private final ChannelId channel;
        private boolean isHandedBack;
        private long wrong;

        ChannelReport(ChannelId channel) {
            this.channel = channel;
        }

        @Override
        public void handedBack(HandBack.Summary summary) {
            isHandedBack = true;
            print(channel + ": write sets handed back from block " + summary.goHeight() + " on: " + summary.committed()
                    + " committed, " + summary.uncommitted() + " uncommitted, " + summary.repeated()
                    + " by an earlier run");
            if (summary.purged() + summary.missing() > 0) {
                print(channel + ": write sets for which the Go peer may wait in vain: " + summary.purged() + " purged, "
                        + summary.missing() + " missing on this peer too");
            }
        }

        @Override
        public void wrong(HandBack.WrongKey key) {
            wrongKeys++;
            if (++wrong <= limit) {
                print(channel + ": " + describe(key));
            }
        }

        @Override
        public void checked(long removals) {
            if (removals > 0) {
                print(channel + ": deleted values that the Go peer will remove without their write sets: " + removals);
            }
            print(channel + ": private keys that the Go peer will have wrong: " + wrong
                    + (wrong > limit ? "; --limit " + wrong + " lists them all" : ""));
        }
    }

    private String describe(HandBack.WrongKey wrong) {
        String difference = switch (wrong.difference()) {
            case UNREADABLE -> "will be unreadable";
            case OUTDATED -> "will have an outdated value";
            case NOT_DELETED -> "will not be deleted";
        };
        String obstacle = switch (wrong.obstacle()) {
            case PARTLY_PURGED -> "has lost keys to a purge";
            case ALREADY_COMMITTED -> "was missing when the Go peer committed its block";
            case NO_BLOCK -> "depends on a block that this peer does not have";
            case EXPIRED -> "has expired";
            case MISSING -> "is missing on this peer too";
            case NOT_A_MEMBER -> "is older than the organisation's membership";
            case PRUNED -> "may have lost keys to a purge, which its pruned block cannot show";
            case NOT_WRITTEN -> "is not in the Go peer's transient store";
        };
        Space collection = wrong.set().collection();
        return Printable.of(collection.namespace().toStringUtf8() + "/"
                        + collection.collection().toStringUtf8())
                + " keyHash=" + Hex.of(wrong.keyHash())
                + (showsKeys && !wrong.key().isEmpty() ? " key=\"" + TextFormat.escapeBytes(wrong.key()) + "\"" : "")
                + " " + (wrong.obstacle() == HandBack.Obstacle.PRUNED ? "may be wrong" : difference)
                + ", because the write set of transaction " + wrong.set().place() + " " + obstacle;
    }

    private void print(String line) {
        spec.commandLine().getOut().println(line);
    }
}
