package dev.grapevine.cli.ledger;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.base.Printable;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.Output;
import dev.grapevine.ledger.snapshot.Snapshot;
import dev.grapevine.ledger.snapshot.StateComparison;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

/** Carries out {@code ledger compare --state}. */
final class SnapshotComparison {
    private final String channel;
    private final Output output;
    private final AtomicLong bytesRead = new AtomicLong();

    SnapshotComparison(String channel, Output output) {
        this.channel = channel;
        this.output = output;
    }

    private record Compared(long block, StateComparison.Result result) {}

    /** Prints the result, and returns the exit code. */
    int run(Path one, Path other) {
        Compared compared = output.during(
                () -> "comparing the snapshots: " + (bytesRead.get() >> 20) + " MiB read", () -> compare(one, other));
        StateComparison.Result result = compared.result();
        boolean isEqual = result.differentKeys() == 0;
        ObjectNode json = Json.object()
                .put("channel", channel)
                .put("compared", "state")
                .put("state_compared", true)
                .put("equal", isEqual)
                .put("block", compared.block())
                .put("keys", result.keys())
                .put("different_keys", result.differentKeys());
        result.differences().forEach(json.putArray("differences")::add);
        String state = " state after block " + compared.block() + " in ";
        output.print(
                json,
                isEqual
                        ? "equal" + state + "all " + result.keys() + " public and hashed keys"
                        : "different" + state + result.differentKeys() + " of " + result.keys() + " keys"
                                + (result.differentKeys() > result.differences().size() ? ", beginning with:\n" : ":\n")
                                + String.join("\n", result.differences()));
        return isEqual ? 0 : 1;
    }

    private Compared compare(Path one, Path other) {
        try {
            Snapshot first = open(one);
            Snapshot second = open(other);
            if (Files.isSameFile(one, other)) {
                throw new CommandFailure("--state names the same snapshot twice; give one snapshot of each peer");
            }
            return new Compared(
                    first.metadata().last().number(),
                    StateComparison.of(first, second, Path.of(System.getProperty("java.io.tmpdir"))));
        } catch (IOException e) {
            throw new CommandFailure(Printable.reason(e));
        }
    }

    private Snapshot open(Path directory) throws IOException {
        String found = Snapshot.channelOf(directory).name();
        if (!found.equals(channel)) {
            throw new CommandFailure(directory + " is a snapshot of channel " + found + ", not of " + channel);
        }
        return Snapshot.open(directory, bytesRead::addAndGet, bytesRead::addAndGet);
    }
}
