package dev.grapevine.cli.ledger;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.CommandFailure;
import dev.grapevine.cli.Json;
import dev.grapevine.cli.channel.ChannelOption;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.ledger.ClaimedVerdict;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockchainInfo;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Compares the ledgers of two peers. */
@Command(
        name = "compare",
        description = {
            "Compare two peers' ledgers by their commit hashes, and find the first block that they"
                    + " validated differently.",
            "Either may be a Go peer. The exit code is 1 if there is a difference."
        },
        mixinStandardHelpOptions = true)
final class CompareCommand implements Callable<Integer> {
    @Mixin
    private ConnectionOptions node;

    @Mixin
    private ChannelOption channel;

    @Option(names = "--with", required = true, paramLabel = "HOST:PORT", description = "The other peer.")
    private String other = "";

    @Override
    public Integer call() {
        return node.ask(here -> {
            try (Connection there = node.open(other)) {
                return compare(new PeerClient(here), new PeerClient(there));
            }
        });
    }

    private int compare(PeerClient here, PeerClient there) {
        BlockchainInfo ours = here.info(channel.name());
        BlockchainInfo theirs = there.info(channel.name());
        long first = Math.max(PeerClient.firstBlock(ours), PeerClient.firstBlock(theirs));
        long height = Math.min(ours.getHeight(), theirs.getHeight());
        if (height <= first) {
            throw new CommandFailure(
                    "the two peers have no block in common yet: one joined from a snapshot or was pruned, and starts at block "
                            + first + ", which the other has not reached");
        }
        Pair last = new Pair(here, there, height - 1);
        if (last.isEqual()) {
            print(height - first, Json.object(), "equal in all " + (height - first) + " blocks that both have");
            return 0;
        }
        // A commit hash stands for all blocks before it: ledgers that agree at one block agree at all earlier blocks.
        long equal = Math.max(0, first - 1);
        Pair different = last;
        while (different.number - equal > 1) {
            Pair middle = new Pair(here, there, equal + (different.number - equal) / 2);
            if (middle.isEqual()) {
                equal = middle.number;
            } else {
                different = middle;
            }
        }
        List<String> differences = different.differences();
        ObjectNode json = Json.object().put("first_difference", different.number);
        ArrayNode details = json.putArray("differences");
        differences.forEach(details::add);
        String where = different.number == first
                ? "block " + first + ", the first that both have, and perhaps before:\n"
                : "block " + different.number + " on:\n";
        print(height - first, json, "different from " + where + String.join("\n", differences));
        return 1;
    }

    private void print(long height, ObjectNode details, String text) {
        ObjectNode json = Json.object()
                .put("channel", channel.name())
                .put("blocks", height)
                .put("equal", details.isEmpty());
        json.setAll(details);
        node.print(json, text);
    }

    /** The same block of both peers. */
    private final class Pair {
        private final long number;
        private final Block here;
        private final Block there;
        private final ClaimedVerdict ours;
        private final ClaimedVerdict theirs;

        Pair(PeerClient one, PeerClient other, long number) {
            this.number = number;
            this.here = one.block(channel.name(), number);
            this.there = other.block(channel.name(), number);
            this.ours = verdict(here, node.address());
            this.theirs = verdict(there, CompareCommand.this.other);
        }

        private ClaimedVerdict verdict(Block block, String peer) {
            ClaimedVerdict verdict = ClaimedVerdict.of(block);
            if (verdict.commitHash().isEmpty() && number > 0) {
                throw new CommandFailure(peer + " has no commit hash for block " + number + " of " + channel.name()
                        + ": it has not validated that block yet, or cannot; see its log");
            }
            return verdict;
        }

        boolean isEqual() {
            return here.getHeader().equals(there.getHeader())
                    && ours.commitHash().equals(theirs.commitHash());
        }

        List<String> differences() {
            if (!here.getHeader().equals(there.getHeader())) {
                return List.of("the blocks themselves differ, so these are different chains");
            }
            List<String> differences = new ArrayList<>();
            for (int index = 0; index < here.getData().getDataCount(); index++) {
                byte own = ours.codes().byteAt(index);
                byte foreign = theirs.codes().byteAt(index);
                if (own != foreign) {
                    differences.add("transaction " + index + " is " + name(own) + " at " + node.address() + " and "
                            + name(foreign) + " at " + other);
                }
            }
            return differences.isEmpty()
                    ? List.of(
                            "the validation codes are equal, but the transactions' writes differ. With CouchDB,"
                                    + " healthy peers can differ in this way after a transaction that sets only a key's endorsement policy")
                    : differences;
        }

        private static String name(byte code) {
            return String.valueOf(TxValidationCode.forNumber(Byte.toUnsignedInt(code)));
        }
    }
}
