package dev.grapevine.ledger.forecast;

import com.google.common.collect.Range;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.config.OrdererSection;
import dev.grapevine.proto.RefusedException;
import java.time.Duration;
import java.util.List;
import org.hyperledger.fabric.protos.common.ConfigUpdate;

/** Judges the sizes of transactions and blocks, and the wait for a block, by the limits that are in force. */
record BatchRules(Transition change, Outlook outlook) {
    static final List<String> FIELDS = List.of(
            "Orderer/BatchSize.max_message_count",
            "Orderer/BatchSize.absolute_max_bytes",
            "Orderer/BatchSize.preferred_max_bytes",
            "Orderer/BatchTimeout.timeout");

    /** Fabric's peer command waits this long for a commit by default. */
    static final Duration LONGEST_WAIT = Duration.ofSeconds(30);

    /** Peers and orderers receive messages of 100 MiB by default, and a block has more than its transactions. */
    private static final long LARGEST_BATCH_BYTES = 99L << 20;

    /** About the size of a header with a certificate, and a signature. */
    private static final int SIGNATURE_BYTES = 1_000;

    /** An administrator, the submitter and an orderer sign even the smallest configuration transaction. */
    private static final int FEWEST_SIGNERS = 3;

    /** The size of the largest transaction, and the setting that decides it. */
    private record Limit(String name, long bytes) {
        @Override
        public String toString() {
            return name + " is " + bytes;
        }
    }

    void check(ConfigUpdate update) throws RefusedException {
        Limit was = limit(change.before());
        long least = (long) change.after().message().getSerializedSize() + update.getSerializedSize();
        RefusedException.require(
                least <= was.bytes(),
                Transition.REFUSED,
                "the configuration transaction has more than " + least + " bytes, and " + was);
        if (least + allSignatures(change.before()) > was.bytes()) {
            outlook.doubt(
                    was.name(),
                    "the configuration transaction may not fit with its signatures",
                    "raise that limit in an earlier update");
        }
        checkNextUpdate(was, limit(change.after()));
        checkBlocks();
    }

    private void checkNextUpdate(Limit was, Limit limit) {
        long least = change.after().message().getSerializedSize() + (long) FEWEST_SIGNERS * SIGNATURE_BYTES;
        if (limit.bytes() < least) {
            outlook.halt("a configuration transaction has at least " + least + " bytes, and " + limit);
        } else if (limit.bytes() < largestUpdate(change.after())
                && (limit.bytes() < was.bytes() || was.bytes() >= largestUpdate(change.before()))) {
            outlook.doubt(
                    limit.name(),
                    "a later configuration transaction may not fit into " + limit.bytes() + " bytes",
                    "allow at least " + largestUpdate(change.after()));
        }
        if (limit.bytes() < was.bytes()) {
            outlook.unchecked("whether applications send transactions of more than " + limit.bytes() + " bytes");
        }
    }

    /** A configuration transaction has the new configuration and the update, which may rewrite all of it. */
    private static long largestUpdate(ChannelConfig config) {
        return 2L * config.message().getSerializedSize() + allSignatures(config);
    }

    private static long allSignatures(ChannelConfig config) {
        return (long) SIGNATURE_BYTES
                * (FEWEST_SIGNERS
                        + config.application().mspIds().size()
                        + Transition.orderers(config).mspIds().size());
    }

    private static Limit limit(ChannelConfig config) throws RefusedException {
        OrdererSection section = Transition.orderers(config);
        long absolute = section.batch().absoluteMaxBytes();
        long request = Transition.isBft(config)
                ? BftOptions.of(section).inForce(section.batch()).requestBytes()
                : absolute;
        return request < absolute ? new Limit("request_max_bytes", request) : new Limit("absolute_max_bytes", absolute);
    }

    private void checkBlocks() {
        OrdererSection.BatchLimits was = change.was().batch();
        OrdererSection.BatchLimits batch = change.next().batch();
        // Raft cuts a block at the preferred size, and BFT only at the absolute one.
        boolean grows = change.isSwitch()
                || batch.absoluteMaxBytes() > was.absoluteMaxBytes()
                || batch.preferredMaxBytes() > was.preferredMaxBytes();
        if (grows && batch.absoluteMaxBytes() > LARGEST_BATCH_BYTES) {
            outlook.doubt(
                    "absolute_max_bytes",
                    "a block can exceed the 100 MiB that peers and orderers receive by default, which stops them",
                    "choose at most " + LARGEST_BATCH_BYTES + ", or first raise the message size on every node");
        }
        if (!Transition.isBft(change.after()) && !longestWait(batch).equals(longestWait(was))) {
            new UsualRange(outlook)
                    .demand("the batch timeout", longestWait(batch), Range.closed(Duration.ZERO, LONGEST_WAIT));
        }
    }

    private static Duration longestWait(OrdererSection.BatchLimits batch) {
        return batch.maxMessages() == 1 ? Duration.ZERO : batch.timeout();
    }
}
