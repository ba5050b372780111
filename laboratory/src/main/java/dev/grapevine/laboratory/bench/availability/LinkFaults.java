package dev.grapevine.laboratory.bench.availability;

import dev.grapevine.laboratory.bench.rig.Await;
import dev.grapevine.laboratory.bench.rig.Namespaces;
import dev.grapevine.laboratory.bench.rig.Peer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/** The events in the network. Except behind the proxy, the peers' links to the clients and the chaincode keep working. */
record LinkFaults(Fleet fleet, Trial trial) {
    /** This is longer than the deadline of an endorsement, so a peer cannot simply wait for the fault's end. */
    static final Duration OUTAGE = Duration.ofSeconds(20);
    /** This is long enough to show whether a peer replaces a dead connection by itself. */
    private static final Duration DEAD_CONNECTIONS = Duration.ofSeconds(40);

    private static final Duration PARTITION = Duration.ofSeconds(8);
    private static final Duration PROXY_DOWNTIME = Duration.ofSeconds(2);
    private static final Duration SAMPLE = Duration.ofSeconds(1);

    /** The existing connections to one orderer address die without a reset, and new ones work. */
    void dropOrdererConnections() {
        String orderer = busiestOrderer();
        List<String> clients = new ArrayList<>();
        for (Peer peer : fleet.peers()) {
            String sockets = fleet.site().run(peer, "ss", "-Htn", "state", "established", "dst", orderer);
            Pattern.compile(Pattern.quote(peer.place().host()) + "]?:(\\d+)")
                    .matcher(sockets)
                    .results()
                    .forEach(port -> clients.add(peer.place().host() + " . " + port.group(1)));
        }
        Trial.requireEffect(!clients.isEmpty(), "no peer is connected to " + orderer);
        trial.note("connections", clients.size());
        drop(
                DEAD_CONNECTIONS,
                "ip daddr " + orderer + " ip saddr . tcp sport " + set(clients),
                "ip saddr " + orderer + " ip daddr . tcp dport " + set(clients));
    }

    void loseOrderer() {
        String orderer = busiestOrderer();
        drop(OUTAGE, "ip daddr " + orderer, "ip saddr " + orderer);
    }

    /** Gateways may prefer one address, and the loss of an unused one would prove nothing. */
    private String busiestOrderer() {
        List<String> orderers = fleet.site().orderers();
        long[] bytes = firewall()
                .count(orderers.stream().map(orderer -> "ip daddr " + orderer).toList(), SAMPLE);
        return Collections.max(orderers, Comparator.comparingLong(orderer -> bytes[orderers.indexOf(orderer)]));
    }

    void cutLeaderFromOrderers() {
        String leader = strikeLeader();
        String orderers = set(fleet.site().orderers());
        drop(OUTAGE, between(leader, orderers), between(orderers, leader));
    }

    void partition() {
        String leader = strikeLeader();
        drop(PARTITION, between(leader, peers()), between(peers(), leader));
    }

    /** The leader's own connections work, and those to its port do not. Dropping all packets of one direction would stop TCP in both. */
    void partitionOneWay() {
        drop(OUTAGE, between(peers(), strikeLeader()) + " tcp dport " + Site.PEER_PORT);
    }

    void losePackets() {
        drop(OUTAGE, between("!= " + Namespaces.HUB, "!= " + Namespaces.HUB) + " numgen random mod 100 < 5");
    }

    void restartProxy() {
        List<String> clients = fleet.proxy().stop();
        Trial.requireEffect(
                clients.contains(Namespaces.HUB) && clients.stream().distinct().count() > 1,
                "the clients or the peers have bypassed the proxy");
        trial.note("connections", clients.size());
        Await.elapse(PROXY_DOWNTIME);
        fleet.startProxy();
    }

    private void drop(Duration time, String... conditions) {
        long bytes = firewall().drop(List.of(conditions), time);
        Trial.requireEffect(bytes > 0, "no packet was dropped");
        trial.note("dropped_bytes", bytes);
    }

    private String strikeLeader() {
        Peer leader = fleet.leader();
        trial.strike(leader.name());
        return leader.place().host();
    }

    private Firewall firewall() {
        return new Firewall(fleet.site().namespaces());
    }

    private String peers() {
        return set(fleet.peers().stream().map(peer -> peer.place().host()).toList());
    }

    private static String between(String senders, String receivers) {
        return "ip saddr " + senders + " ip daddr " + receivers;
    }

    private static String set(List<String> elements) {
        return "{ " + String.join(", ", elements) + " }";
    }
}
