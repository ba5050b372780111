package dev.grapevine.cli.findings;

import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.proto.health.Problem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The rows of {@link FindingsTableTest}. {@code FindingCoverageTest} requires another test for a finding without a row. */
public final class FaultTable {
    interface Injection {
        AutoCloseable into(Faults faults) throws Exception;
    }

    /** @param events the events of {@code bench availability} that have this fault */
    record Row(String fault, Injection injection, String cause, List<String> events) {
        Row(String fault, Injection injection, String cause, String... events) {
            this(fault, injection, cause, List.of(events));
        }
    }

    private FaultTable() {}

    /** Returns the events of {@code bench availability} that have a row. */
    public static List<String> events() {
        return Stream.concat(byFinding().values().stream().flatMap(List::stream), overcome().stream())
                .flatMap(row -> row.events().stream())
                .toList();
    }

    /** Returns the names of the findings that have a row. */
    public static Set<String> findings() {
        return byFinding().keySet();
    }

    static Map<String, List<Row>> byFinding() {
        Map<String, List<Row>> rows = new LinkedHashMap<>();
        Stream.of(Problem.values()).forEach(problem -> rows.put(problem.label(), rowsOf(problem)));
        Stream.of(Condition.values()).forEach(condition -> rows.put(condition.label(), rowsOf(condition)));
        rows.values().removeIf(List::isEmpty);
        return rows;
    }

    /** Returns the faults that leave no finding, because the peer gets over them. */
    static List<Row> overcome() {
        return List.of(
                new Row("connections that die silently", Faults::deadConnections, "", "dead-connections"),
                new Row("retransmissions", Faults::packetLoss, "", "packet-loss"),
                new Row("a reset of all connections", Faults::proxyRestart, "", "proxy-restart"));
    }

    private static List<Row> rowsOf(Problem problem) {
        return switch (problem) {
            case ORDERING_UNAVAILABLE ->
                List.of(
                        new Row(
                                "an outage of the orderers",
                                Faults::ordererOutage,
                                "closed the stream: UNAVAILABLE",
                                "orderer-outage"),
                        new Row("a route that drops packets", Faults::silentOrderer, "within 3s"),
                        new Row("an expired orderer", Faults::expiredOrderer, "its TLS certificate has expired"),
                        new Row("this peer's revocation", Faults::revocation, "FORBIDDEN"));
            case NO_BLOCK_SOURCE -> List.of(new Row("no leader", Faults::noLeader, "has no source of new blocks"));
            case PEERS_OFFLINE ->
                List.of(
                        new Row(
                                "a killed peer",
                                faults -> faults.partition(Route.State.RESETTING),
                                "peer0.org2",
                                "killed-peer"),
                        new Row(
                                "a peer that restarts elsewhere",
                                Faults::stoppedSibling,
                                "peer1.org1",
                                "rolling-restart",
                                "sibling-restart",
                                "rolling-upgrade",
                                "moved-peers"));
            case ISOLATED ->
                List.of(new Row(
                        "a partition, or a frozen peer",
                        faults -> faults.partition(Route.State.SILENT),
                        "reaches none of the other peers",
                        "partition",
                        "frozen-peer"));
            case ORDERER_LOST ->
                List.of(new Row("one of two orderers", Faults::lostOrderer, "has lost an orderer", "lost-orderer"));
            case ROUTE_LOST ->
                List.of(new Row(
                        "a peer that can only dial",
                        Faults::oneWayPartition,
                        "live peers directly: 127.0.0.1",
                        "one-way-partition"));
            case CLOCK_DIFFERS ->
                List.of(new Row("ten minutes", Faults::wrongClock, "s ahead of 1 of 1", "wrong-clock"));
            case BOOTSTRAP_UNREACHABLE ->
                List.of(new Row("a dead bootstrap peer", Faults::deadBootstrapPeer, "reaches no bootstrap peer"));
            case ANCHORS_UNREACHABLE -> List.of(new Row("a dead anchor peer", Faults::deadAnchor, "lead to no peer"));
            case EXTERNAL_ENDPOINT_MISSING ->
                List.of(
                        new Row(
                                "an anchor peer",
                                faults -> faults.hiddenAnchor("127.0.0.1"),
                                "externalEndpoint is not set"),
                        new Row(
                                "an anchor peer under another name",
                                faults -> faults.hiddenAnchor("localhost"),
                                "probably has this peer"));
            case CATCHING_UP -> List.of(new Row("a slow link", Faults::slowLink, "is catching up", "slow-link"));
            case INBOUND_TLS_FAILING ->
                List.of(
                        new Row(
                                "an expired client",
                                Faults::expiredClient,
                                "127.0.0.1: its TLS certificate has expired"),
                        new Row(
                                "a client with another CA",
                                Faults::clientWithOtherCa,
                                "it has refused our TLS certificate"));
            case OUTBOUND_TLS_FAILING ->
                List.of(new Row(
                        "a peer without its host name", Faults::neighbourWithoutHostName, "is not for 127.0.0.1"));
            case CERTIFICATE_EXPIRING ->
                List.of(
                        new Row("our TLS certificate", faults -> faults.ownCertificate(3), "server-tls certificate"),
                        new Row("our TLS root", faults -> faults.ownRoot(3), "in its chain, which expires at"));
            case CERTIFICATE_EXPIRED ->
                List.of(new Row("our TLS certificate", faults -> faults.ownCertificate(-1), "expired"));
            case TLS_CA_EXPIRED -> List.of(new Row("our TLS root", faults -> faults.ownRoot(-1), "expired at"));
            case RENEWAL_REFUSED -> List.of(new Row("a lost host name", Faults::renewalWithoutHostName, "127.0.0.1"));
            case CHANNEL_CERTIFICATE_EXPIRING ->
                List.of(new Row("a TLS CA", faults -> faults.channelCa(3), "of Org1MSP expires at"));
            case CHANNEL_CERTIFICATE_EXPIRED ->
                List.of(new Row("a consenter", faults -> faults.consenter(-1), "consenter orderer0 expired at"));
            case HEAP_TOO_SMALL ->
                List.of(new Row("blocks of 1 GiB", Faults::hugeBlocks, "allows blocks of 1024.0 MiB"));
            default -> List.of();
        };
    }

    private static List<Row> rowsOf(Condition condition) {
        return switch (condition) {
            case NO_ORDERER ->
                List.of(
                        new Row(
                                "a static leader without a route",
                                Faults::leaderWithoutRoute,
                                "pass through other peers",
                                "leader-without-orderer",
                                "static-leaders"),
                        new Row(
                                "an outage behind a leader with Fabric's protocol",
                                Faults::outageBehindPlainLeader,
                                "do not announce",
                                "mixed-organisation"));
            default -> List.of();
        };
    }
}
