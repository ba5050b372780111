package dev.grapevine.cli.ledger;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.channel.ChannelOption;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.ledger.ClaimedVerdict;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockchainInfo;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Compares the ledgers of two peers. */
@Command(
        name = "compare",
        description = {
            "Compare two peers' ledgers, and find the first block that they validated differently.",
            "Either peer may be a Go peer. The command compares commit hashes, or validation codes if a ledger has no"
                    + " commit hashes. To compare the world state instead, use --state.",
            "The exit code is 1 if there is a difference."
        },
        mixinStandardHelpOptions = true)
final class CompareCommand implements Callable<Integer> {
    private static final String NO_STATE = "\nthe state was not compared; --state compares two snapshots";

    @Mixin
    private ConnectionOptions node;

    @Mixin
    private ChannelOption channel;

    @Option(names = "--with", paramLabel = "HOST:PORT", description = "The other peer.")
    private String other = "";

    @Option(
            names = "--state",
            arity = "0..2",
            paramLabel = "DIR",
            description = "Two snapshots of the same block, one from each peer. Compare their public and hashed keys,"
                    + " and list the first that differ. No peer is called.")
    private @Nullable List<Path> snapshots;

    @Option(
            names = "--codes-from",
            paramLabel = "N",
            description = "Ignore commit hashes, and compare the validation codes of every block from block N on.")
    private @Nullable Long codesFrom;

    @Override
    public Integer call() {
        if (snapshots != null) {
            if (snapshots.size() != 2 || !other.isEmpty() || codesFrom != null) {
                throw new WrongUsage("--state takes two snapshot directories, and neither --with nor --codes-from. Run"
                        + " 'grapevine snapshot request -b N' on both peers with the same block number, and copy"
                        + " completed/CHANNEL/N from the ledger.snapshots.rootDir of each");
            }
            return new SnapshotComparison(channel.name(), node.output()).run(snapshots.get(0), snapshots.get(1));
        }
        if (other.isEmpty()) {
            throw new WrongUsage("there is nothing to compare; give --with HOST:PORT, or --state with two snapshots");
        }
        if (codesFrom != null && codesFrom < 0) {
            throw new WrongUsage("--codes-from must not be negative");
        }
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
        if (codesFrom != null && codesFrom >= height) {
            throw new CommandFailure("--codes-from " + codesFrom + " is beyond block " + (height - 1)
                    + ", the newest that both peers have");
        }
        LongFunction<Pair> pairs = number -> new Pair(here, there, number);
        Pair last = pairs.apply(height - 1);
        if (codesFrom == null && (last.hasCommitHashes() || last.number == 0)) {
            return compareCommitHashes(pairs, first, last);
        }
        return compareCodes(pairs, Math.max(first, codesFrom == null ? 0 : codesFrom), height);
    }

    private int compareCommitHashes(LongFunction<Pair> pairs, long first, Pair last) {
        long blocks = last.number + 1 - first;
        ObjectNode json = summary(blocks, "commit_hashes");
        if (last.isEqual()) {
            node.print(json, "equal in all " + blocks + " blocks that both have" + NO_STATE);
            return 0;
        }
        // A commit hash stands for all blocks before it: ledgers that agree at one block agree at all earlier blocks.
        long equal = Math.max(0, first - 1);
        boolean proven = first <= 1;
        Pair different = last;
        while (different.number - equal > 1) {
            Pair middle = pairs.apply(equal + (different.number - equal) / 2);
            if (middle.isEqual()) {
                equal = middle.number;
                proven = middle.hasCommitHashes();
            } else {
                different = middle;
            }
        }
        String block = "block " + different.number;
        String uncertain = different.number == first
                ? ", the first that both have, and perhaps before"
                : " on, and perhaps before";
        return printDifference(json, different, block + (proven ? " on" : uncertain));
    }

    /** Without commit hashes no block stands for another, so every block is fetched. */
    private int compareCodes(LongFunction<Pair> pairs, long first, long height) {
        AtomicLong current = new AtomicLong(first);
        Optional<Pair> different = node.output()
                .during(
                        () -> "comparing the validation codes of block " + current.get() + " of " + height,
                        () -> LongStream.range(first, height)
                                .mapToObj(number -> {
                                    current.set(number);
                                    return pairs.apply(number);
                                })
                                .filter(pair -> !pair.hasEqualCodes())
                                .findFirst());
        ObjectNode json = summary(height - first, "validation_codes");
        if (different.isPresent()) {
            return printDifference(
                    json,
                    different.get(),
                    "block " + different.get().number
                            + (first == 0 ? " on" : " on, and perhaps before block " + first));
        }
        node.print(
                json,
                "equal validation codes in blocks " + first + " to " + (height - 1) + "; the writes were not compared"
                        + (codesFrom == null ? ", because a peer has no commit hashes" : "") + NO_STATE);
        return 0;
    }

    private ObjectNode summary(long blocks, String compared) {
        return Json.object()
                .put("channel", channel.name())
                .put("blocks", blocks)
                .put("compared", compared)
                .put("state_compared", false)
                .put("equal", true);
    }

    private int printDifference(ObjectNode json, Pair different, String where) {
        List<String> differences = different.differences();
        ArrayNode details = json.put("equal", false)
                .put("first_difference", different.number)
                .putArray("differences");
        differences.forEach(details::add);
        node.print(json, "different from " + where + ":\n" + String.join("\n", differences));
        return 1;
    }

    /** The same block of both peers. */
    private final class Pair {
        private final long number;
        private final boolean sameBlock;
        private final ClaimedVerdict ours;
        private final ClaimedVerdict theirs;

        Pair(PeerClient one, PeerClient another, long number) {
            Block here = one.block(channel.name(), number);
            Block there = another.block(channel.name(), number);
            this.number = number;
            this.sameBlock = here.getHeader().equals(there.getHeader());
            this.ours = verdict(here, node.address());
            this.theirs = verdict(there, other);
        }

        private ClaimedVerdict verdict(Block block, String peer) {
            if (number > 0 && !ClaimedVerdict.isValidated(block)) {
                throw new CommandFailure(peer + " has no validation codes for block " + number + " of " + channel.name()
                        + ": it has not validated that block yet, or cannot; see its log");
            }
            return ClaimedVerdict.of(block);
        }

        /** A ledger that began before Fabric v1.4.2 has none. */
        boolean hasCommitHashes() {
            return !ours.commitHash().isEmpty() && !theirs.commitHash().isEmpty();
        }

        boolean hasEqualCodes() {
            return sameBlock && (number == 0 || ours.codes().equals(theirs.codes()));
        }

        boolean isEqual() {
            return hasEqualCodes() && (!hasCommitHashes() || ours.commitHash().equals(theirs.commitHash()));
        }

        List<String> differences() {
            if (!sameBlock) {
                return List.of("the blocks themselves differ, so these are different chains");
            }
            List<String> differences = ours.differentCodes(theirs, node.address(), other);
            return differences.isEmpty()
                    ? List.of("the validation codes are equal, but the transactions' writes differ. With CouchDB,"
                            + " healthy peers can differ in this way after a transaction that sets only a key's endorsement policy."
                            + " Use --codes-from " + number + " to compare the later blocks")
                    : differences;
        }
    }
}
