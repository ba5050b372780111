package dev.grapevine.cli.node;

import dev.grapevine.cli.CommandFailure;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.ledger.takeover.HandBack;
import dev.grapevine.peer.StoppedPeer;
import dev.grapevine.peer.config.CoreYaml;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Printable;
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
            "Give a replaced Go peer the private data that this stopped peer has stored since the takeover.",
            "Run it before you start the Go peer again. It only adds to the Go peer's transient store, and can be killed and"
                    + " repeated. The exit code is 1 if a current private value or a whole channel could not be handed back."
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

    private long valuesLeft;
    private boolean hasFailed;

    @Override
    public Integer call() {
        try {
            StoppedPeer.change(
                    NodeCommand.read(NodeCommand.coreYaml(file), System.getenv(), CoreYaml::readAsFabric), peer -> {
                        HandBack handBack = peer.handBack();
                        handBack.channels().forEach(channel -> run(handBack, channel));
                    });
        } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
            throw new CommandFailure(Printable.reason(e));
        }
        if (valuesLeft > 0) {
            print(
                    "Current private values that were not handed back: " + valuesLeft
                            + ". The Go peer can get them only from"
                            + " another member. If none has them, start this peer, write the keys again, and repeat this command.");
        }
        return (hasFailed || valuesLeft > 0) ? 1 : 0;
    }

    private void run(HandBack handBack, ChannelId channel) {
        try {
            report(channel, handBack.run(channel, omission -> report(channel, omission)));
        } catch (IOException | LedgerException e) {
            hasFailed = true;
            spec.commandLine().getErr().println(channel + ": nothing was handed back: " + Printable.reason(e));
        }
    }

    private void report(ChannelId channel, HandBack.Omission omission) {
        valuesLeft += omission.currentValues();
        String reason = switch (omission.obstacle()) {
            case PARTLY_PURGED -> "some of its keys are purged";
            case ALREADY_COMMITTED -> "the Go peer has committed its block without it";
            case NO_BLOCK -> "its block lies before a snapshot or was rolled back";
        };
        print(channel + ": the write set of transaction " + omission.set().place() + " in "
                + omission.set().collection() + " was not handed back, because " + reason + " (current values: "
                + omission.currentValues() + ")");
    }

    private void report(ChannelId channel, HandBack.Summary summary) {
        print(channel + ": write sets handed back from block " + summary.goHeight() + " on: " + summary.committed()
                + " committed, " + summary.uncommitted() + " uncommitted, " + summary.repeated()
                + " by an earlier run");
        if (summary.unchecked() > 0) {
            print(channel + ": write sets of pruned blocks, which the Go peer ignores if one of their keys is purged: "
                    + summary.unchecked());
        }
        if (summary.purged() + summary.missing() > 0) {
            print(channel + ": write sets for which the Go peer may wait in vain: " + summary.purged() + " purged, "
                    + summary.missing() + " missing on this peer too");
        }
    }

    private void print(String line) {
        spec.commandLine().getOut().println(line);
    }
}
