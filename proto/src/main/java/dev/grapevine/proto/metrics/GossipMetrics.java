package dev.grapevine.proto.metrics;

import dev.grapevine.proto.Meters.Counter;
import dev.grapevine.proto.Meters.Gauge;

/** The metrics of gossip connections, membership, leader election and shared data. */
public final class GossipMetrics {
    static final MetricSection SECTION = new MetricSection("Gossip and membership");

    public static final Metric<Gauge> GOSSIP_LEADER_ELECTION_LEADER = SECTION.gauge("gossip.leader_election.leader")
            .labels("channel")
            .alsoInFabric()
            .describedAs("1 while this peer leads its organisation in the channel, else 0.");

    public static final Metric<Gauge> GOSSIP_MEMBERSHIP_TOTAL_PEERS_KNOWN = SECTION.gauge(
                    "gossip.membership.total_peers_known")
            .labels("channel")
            .alsoInFabric()
            .describedAs("Other live peers in the channel.");

    public static final Metric<Counter> GOSSIP_COMM_MESSAGES_SENT =
            SECTION.counter("gossip.comm.messages_sent").alsoInFabric().describedAs("Gossip messages sent.");

    public static final Metric<Counter> GOSSIP_COMM_MESSAGES_RECEIVED =
            SECTION.counter("gossip.comm.messages_received").alsoInFabric().describedAs("Gossip messages received.");

    public static final Metric<Counter> GOSSIP_COMM_OVERFLOW_COUNT = SECTION.counter("gossip.comm.overflow_count")
            .alsoInFabric()
            .describedAs("Messages not sent because the queue to a peer was full.");

    public static final Metric<Counter> GOSSIP_REJECTED = SECTION.counter("gossip.rejected")
            .labels("reason")
            .describedAs("Rejected messages and connections, by reason. They were invalid or unauthorised.");

    public static final Metric<Counter> GOSSIP_DROPPED = SECTION.counter("gossip.dropped")
            .labels("reason")
            .describedAs("Useless messages, such as duplicates, late responses and messages for other channels.");

    public static final Metric<Gauge> GOSSIP_COMM_STREAMS = SECTION.gauge("gossip.comm.streams")
            .describedAs("Open gossip streams, inbound and outbound. There is one for each peer, or briefly two"
                    + " after simultaneous dials.");

    public static final Metric<Counter> GOSSIP_COMM_SAVED_BYTES = SECTION.counter("gossip.comm.saved_bytes")
            .describedAs(
                    "Bytes that were not sent because blocks were [compressed](../internals/protocol.md#compressed-blocks).");

    public static final Metric<Counter> GOSSIP_COMM_DROPPED = SECTION.counter("gossip.comm.dropped")
            .labels("reason")
            .describedAs("Messages that were never sent, including overflow.");

    public static final Metric<Gauge> GOSSIP_DISCOVERY_MEMBERS = SECTION.gauge("gossip.discovery_members")
            .labels("state")
            .describedAs("Peers that are `alive` or `dead`, across all channels.");

    public static final Metric<Counter> GOSSIP_DISCOVERY_DUPLICATES =
            SECTION.counter("gossip.discovery_duplicates").describedAs("Duplicate or outdated alive messages.");

    public static final Metric<Counter> GOSSIP_LIVENESS_PROBES = SECTION.counter("gossip.liveness_probes")
            .labels("result")
            .describedAs("SWIM probes sent, `answered` or not.");

    public static final Metric<Counter> GOSSIP_LIVENESS_SUSPICIONS =
            SECTION.counter("gossip.liveness_suspicions").describedAs("Suspicions raised about other peers.");

    public static final Metric<Counter> GOSSIP_LIVENESS_REFUTATIONS = SECTION.counter("gossip.liveness_refutations")
            .describedAs("Suspicions that this peer refuted; many mean that it or its network is slow.");

    public static final Metric<Gauge> GOSSIP_LIVENESS_SELF_DOUBT = SECTION.gauge("gossip.liveness_self_doubt")
            .describedAs("Lifeguard's local health score, from 0 (healthy) to 7.");

    public static final Metric<Counter> GOSSIP_LIVENESS_RUMOURS_SENT =
            SECTION.counter("gossip.liveness_rumours_sent").describedAs("Membership updates forwarded.");

    public static final Metric<Gauge> GOSSIP_DATA_ENTRIES = SECTION.gauge("gossip.data_entries")
            .labels("scope")
            .describedAs(
                    "Stored entries of [shared data](../internals/protocol.md#shared-data), including tombstones.");

    public static final Metric<Gauge> GOSSIP_DATA_BYTES = SECTION.gauge("gossip.data_bytes")
            .labels("scope")
            .describedAs("Stored bytes of shared data, including tombstones.");

    public static final Metric<Counter> GOSSIP_DATA_ADOPTED = SECTION.counter("gossip.data_adopted")
            .labels("scope")
            .describedAs("Entries of departed members that this peer re-signed to keep them.");

    private GossipMetrics() {}
}
