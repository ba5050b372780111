package dev.grapevine.ledger.forecast;

import com.google.common.collect.Range;
import com.google.common.collect.Sets;
import dev.grapevine.base.GoDuration;
import dev.grapevine.crypto.config.OrdererSection;
import dev.grapevine.proto.RefusedException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.hyperledger.fabric.protos.orderer.smartbft.Options;

/** The options of SmartBFT. */
record BftOptions(Options message) {
    static final List<String> FIELDS = ValueFields.names(
            "Orderer/ConsensusType",
            "bft.request_batch_max_count",
            "bft.request_batch_max_bytes",
            "bft.request_batch_max_interval",
            "bft.incoming_message_buffer_size",
            "bft.request_pool_size",
            "bft.request_forward_timeout",
            "bft.request_complain_timeout",
            "bft.request_auto_remove_timeout",
            "bft.request_max_bytes",
            "bft.view_change_resend_interval",
            "bft.view_change_timeout",
            "bft.leader_heartbeat_timeout",
            "bft.leader_heartbeat_count",
            "bft.collect_timeout",
            "bft.sync_on_start",
            "bft.speed_up_view_change",
            "bft.leader_rotation",
            "bft.decisions_per_leader");

    /** The orderers validate the options with this size of a request, whatever request_max_bytes says. */
    private static final long DEFAULT_REQUEST_BYTES = 10 * 1024;

    private static final SortedMap<String, Range<Duration>> TIMES = new TreeMap<>(Map.of(
            "request_batch_max_interval", Range.closed(Duration.ofMillis(1), BatchRules.LONGEST_WAIT),
            "request_forward_timeout", Range.closed(Duration.ofMillis(100), BatchRules.LONGEST_WAIT),
            "request_complain_timeout", Range.closed(Duration.ofSeconds(5), Duration.ofMinutes(10)),
            "request_auto_remove_timeout", Range.closed(Duration.ofSeconds(5), Duration.ofHours(1)),
            "view_change_resend_interval", Range.closed(Duration.ofSeconds(1), Duration.ofMinutes(1)),
            "view_change_timeout", Range.closed(Duration.ofSeconds(5), Duration.ofMinutes(10)),
            "leader_heartbeat_timeout", Range.closed(Duration.ofSeconds(5), Duration.ofMinutes(10)),
            "collect_timeout", Range.closed(Duration.ofMillis(100), Duration.ofMinutes(1))));

    private static final SortedMap<String, Range<Long>> COUNTS = new TreeMap<>(Map.of(
            "incoming_message_buffer_size", Range.closed(10L, 100_000L),
            "request_pool_size", Range.closed(10L, 1_000_000L),
            "leader_heartbeat_count", Range.closed(3L, 1_000L)));

    /** Each first time may not exceed the second. */
    private static final List<Map.Entry<String, String>> ASCENDING = List.of(
            Map.entry("request_forward_timeout", "request_complain_timeout"),
            Map.entry("request_complain_timeout", "request_auto_remove_timeout"),
            Map.entry("view_change_resend_interval", "view_change_timeout"));

    static BftOptions of(OrdererSection section) throws RefusedException {
        return new BftOptions(
                OrdererRules.parse(Options.getDefaultInstance(), section.consensusMetadata(), "the BFT options"));
    }

    /** Returns the options as running orderers use them, which take the limits of a batch from BatchSize. */
    BftOptions inForce(OrdererSection.BatchLimits batch) {
        return new BftOptions(message.toBuilder()
                .setRequestBatchMaxCount(batch.maxMessages())
                .setRequestBatchMaxBytes(batch.absoluteMaxBytes())
                .build());
    }

    /** Returns why SmartBFT refuses these options. */
    Optional<String> fault() {
        for (String name : TIMES.keySet()) {
            if (!time(name).isPositive()) {
                return Optional.of("the BFT option " + name + " is '" + field(name)
                        + "'; a positive duration such as 2s is needed");
            }
        }
        for (String name : Sets.union(
                COUNTS.keySet(), new TreeSet<>(Set.of("request_batch_max_count", "request_batch_max_bytes")))) {
            if (count(name) == 0) {
                return Optional.of("the BFT option " + name + " must be positive");
            }
        }
        long batchBytes = count("request_batch_max_bytes");
        if (batchBytes < Math.max(DEFAULT_REQUEST_BYTES, count("request_batch_max_count"))) {
            return Optional.of("a BFT batch may have " + batchBytes + " bytes, which must be at least "
                    + DEFAULT_REQUEST_BYTES + ", and at least its number of transactions");
        }
        if (rotates() && message.getDecisionsPerLeader() == 0) {
            return Optional.of("leader rotation needs the BFT option decisions_per_leader");
        }
        return ASCENDING.stream()
                .filter(pair -> time(pair.getKey()).compareTo(time(pair.getValue())) > 0)
                .map(pair -> "the BFT option " + pair.getKey() + " exceeds " + pair.getValue())
                .findFirst();
    }

    boolean rotates() {
        return message.getLeaderRotation() == Options.Rotation.ROTATION_ON;
    }

    /** Returns the largest transaction that the orderers take, for options that are {@link #inForce}. */
    long requestBytes() {
        return count(message.getRequestMaxBytes() == 0 ? "request_batch_max_bytes" : "request_max_bytes");
    }

    /** Vouches for the options that differ from earlier ones. They must have no {@link #fault}. */
    void vouch(BftOptions earlier, UsualRange usual) {
        TIMES.forEach((name, range) -> {
            if (!time(name).equals(earlier.time(name))) {
                usual.demand("the BFT option " + name, time(name), range);
            }
        });
        COUNTS.forEach((name, range) -> {
            if (count(name) != earlier.count(name)) {
                usual.demand("the BFT option " + name, count(name), range);
            }
        });
        // Followers complain of a leader that holds a request for its batch.
        Duration patience = time("request_complain_timeout").dividedBy(2);
        if (List.of("request_batch_max_interval", "request_complain_timeout").stream()
                .anyMatch(name -> !time(name).equals(earlier.time(name)))) {
            usual.demand(
                    "the BFT option request_batch_max_interval, beside request_complain_timeout",
                    time("request_batch_max_interval"),
                    Range.closed(Duration.ZERO, patience));
        }
    }

    /** Returns zero for a text that is no duration. */
    private Duration time(String name) {
        return GoDuration.parse((String) field(name)).orElse(Duration.ZERO);
    }

    /** An unsigned number above the largest long counts as that. */
    private long count(String name) {
        long number = (Long) field(name);
        return number < 0 ? Long.MAX_VALUE : number;
    }

    private Object field(String name) {
        return message.getField(Options.getDescriptor().findFieldByName(name));
    }
}
