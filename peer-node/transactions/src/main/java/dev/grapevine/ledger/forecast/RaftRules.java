package dev.grapevine.ledger.forecast;

import static dev.grapevine.ledger.forecast.Transition.REFUSED;
import static dev.grapevine.proto.RefusedException.require;

import com.google.common.collect.Range;
import com.google.protobuf.ByteString;
import dev.grapevine.base.GoDuration;
import dev.grapevine.crypto.msp.ChainBuilder;
import dev.grapevine.proto.RefusedException;
import dev.grapevine.proto.Rejection;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.orderer.etcdraft.ConfigMetadata;
import org.hyperledger.fabric.protos.orderer.etcdraft.Options;

/** The rules of a channel that has Raft orderers after the update. */
record RaftRules(Transition change, Outlook outlook) {
    static final List<String> FIELDS = ValueFields.names(
            "Orderer/ConsensusType",
            "raft.consenters",
            "raft.options.tick_interval",
            "raft.options.election_tick",
            "raft.options.heartbeat_tick",
            "raft.options.max_inflight_blocks",
            "raft.options.snapshot_interval_size");

    private static final Range<Duration> TICK = Range.closed(Duration.ofMillis(10), Duration.ofSeconds(10));
    private static final Range<Duration> ELECTION = Range.closed(Duration.ofMillis(500), Duration.ofMinutes(1));
    private static final Range<Long> INFLIGHT_BLOCKS = Range.closed(1L, 10_000L);

    /** A follower must outlast the loss of two heartbeats. */
    private static final int HEARTBEATS_PER_ELECTION = 3;

    void check() throws RefusedException {
        if (change.next().consensusMetadata().isEmpty()) {
            if (!change.was().consensusMetadata().isEmpty()) {
                outlook.halt("the Raft orderers have neither consenters nor options any more");
            }
            return;
        }
        checkOptions(
                options(change.was().consensusMetadata()), options(change.next().consensusMetadata()));
        checkConsenters(OrderingNode.of(change.before()), OrderingNode.of(change.after()));
    }

    private static Options options(ByteString metadata) throws RefusedException {
        return OrdererRules.parse(ConfigMetadata.getDefaultInstance(), metadata, "the Raft metadata")
                .getOptions();
    }

    private void checkOptions(Options was, Options options) throws RefusedException {
        long election = Integer.toUnsignedLong(options.getElectionTick());
        long heartbeat = Integer.toUnsignedLong(options.getHeartbeatTick());
        require(
                heartbeat != 0 && options.getMaxInflightBlocks() != 0 && election > heartbeat,
                REFUSED,
                "the Raft options heartbeat_tick and max_inflight_blocks must be positive, and election_tick above heartbeat_tick");
        Duration tick = GoDuration.parse(options.getTickInterval())
                .filter(Duration::isPositive)
                .orElseThrow(() -> new RefusedException(
                        REFUSED,
                        "the Raft option tick_interval is '" + options.getTickInterval()
                                + "'; a positive duration such as 500ms is needed"));
        UsualRange usual = new UsualRange(outlook);
        if (options.getMaxInflightBlocks() != was.getMaxInflightBlocks()) {
            usual.demand(
                    "the Raft option max_inflight_blocks",
                    Integer.toUnsignedLong(options.getMaxInflightBlocks()),
                    INFLIGHT_BLOCKS);
        }
        boolean keepsTicks = options.getTickInterval().equals(was.getTickInterval())
                && options.getElectionTick() == was.getElectionTick()
                && options.getHeartbeatTick() == was.getHeartbeatTick();
        if (!keepsTicks && usual.demand("the Raft option tick_interval", tick, TICK)) {
            usual.demand("the Raft option election_tick times tick_interval", tick.multipliedBy(election), ELECTION);
            usual.demand(
                    "the Raft option heartbeat_tick",
                    heartbeat,
                    Range.closed(1L, Math.max(1, election / HEARTBEATS_PER_ELECTION)));
        }
    }

    private void checkConsenters(List<OrderingNode> was, List<OrderingNode> nodes) throws RefusedException {
        require(!nodes.isEmpty(), REFUSED, "the channel would have no consenter");
        List<OrderingNode> added = onlyIn(nodes, was);
        Set<ByteString> seen = new HashSet<>();
        for (OrderingNode node : nodes) {
            for (ByteString pem :
                    Stream.of(node.clientTls(), node.serverTls()).distinct().toList()) {
                require(seen.add(pem), REFUSED, node + " has the TLS certificate of another consenter");
                checkCertificate(node, new TlsCertificate(pem), added.contains(node));
            }
        }
        int removed = onlyIn(was, nodes).size();
        require(
                added.size() <= 1 && removed <= 1,
                REFUSED,
                "Raft changes one consenter at a time, but the update adds " + added.size() + " and removes "
                        + removed);
    }

    /** Either purpose suffices, and only a new consenter's certificate must not have expired. */
    private void checkCertificate(OrderingNode node, TlsCertificate certificate, boolean isNew)
            throws RefusedException {
        List<Rejection> refusals = Stream.of(ChainBuilder.Purpose.values())
                .flatMap(purpose ->
                        certificate.refusal(ConsenterRules.msps(change.after()), purpose, change.now()).stream())
                .toList();
        if (refusals.size() == ChainBuilder.Purpose.values().length) {
            require(
                    !isNew && refusals.getFirst().reason().equals(ChainBuilder.OUTSIDE_VALIDITY),
                    REFUSED,
                    "the orderers' TLS CAs do not accept the certificate of " + node + ": "
                            + refusals.getFirst().detail());
        }
    }

    /** Raft knows a consenter by its client certificate. */
    private static List<OrderingNode> onlyIn(List<OrderingNode> these, List<OrderingNode> others) {
        List<ByteString> known = others.stream().map(OrderingNode::clientTls).toList();
        return these.stream().filter(each -> !known.contains(each.clientTls())).toList();
    }
}
