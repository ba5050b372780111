package dev.grapevine.discovery;

import dev.grapevine.base.settings.GossipKeys;
import dev.grapevine.discovery.liveness.Swim;
import dev.grapevine.proto.PkiId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tries to reach the dead: who answers a probe is asked for its membership, and learns from the request that we are alive.
 * A round takes at most {@value #MAX_PER_ROUND} of them, so that a lost continent does not mean a thousand dials at once.
 */
final class Reconnector {
    static final int MAX_PER_ROUND = 100;

    private final NodePorts ports;
    private final MembershipTable table;
    private final MembershipRequests requests;
    private final Swim swim;
    /** Nanoseconds between two attempts to reach one peer because others contradict us: they are asked half as often. */
    private final long pause;

    private final Map<PkiId, Long> reached = new LinkedHashMap<>();

    Reconnector(
            DiscoveryConfig config, NodePorts ports, MembershipTable table, MembershipRequests requests, Swim swim) {
        this.ports = ports;
        this.table = table;
        this.requests = requests;
        this.swim = swim;
        this.pause = config.get(GossipKeys.PULL_INTERVAL).dividedBy(2).toNanos();
    }

    void round() {
        if (!table.hasDead()) {
            return;
        }
        List<NetworkMember> reachable = table.dead().stream()
                .filter(member -> !member.preferredEndpoint().isEmpty())
                .toList();
        PeerSelection.pick(reachable, MAX_PER_ROUND, ports.scheduler().random()).forEach(this::reach);
    }

    /**
     * Another peer holds the same alive messages as we do, and takes them for signs of life: a peer that is dead to us has perhaps refuted
     * the other's suspicion before ours began. Without heartbeats that peer would stay dead here until it has reason to speak anew, so one
     * such peer is given a reason. If a dead peer sends the list itself, asking again would get the same answer, so the peer is told that
     * it is dead here.
     */
    void contradicted(PkiId sayer, List<Alive> saidToBeAlive) {
        List<NetworkMember> dead = saidToBeAlive.stream()
                .filter(alive -> alive.revision() > 0)
                .flatMap(alive -> table.find(alive.pkiId()).stream())
                .filter(peer -> !peer.isAlive())
                .map(KnownPeer::member)
                .filter(member -> !member.preferredEndpoint().isEmpty())
                .toList();
        Optional<NetworkMember> itself =
                dead.stream().filter(member -> member.pkiId().equals(sayer)).findFirst();
        if (itself.isEmpty()) {
            reachOne(dead);
        } else {
            swim.correct(sayer);
        }
    }

    private void reachOne(List<NetworkMember> dead) {
        long now = ports.scheduler().nanoTime();
        reached.values().removeIf(at -> now - at >= pause);
        List<NetworkMember> due = dead.stream()
                .filter(member -> !reached.containsKey(member.pkiId()))
                .toList();
        PeerSelection.pick(due, 1, ports.scheduler().random()).forEach(member -> {
            reached.put(member.pkiId(), now);
            reach(member);
        });
    }

    private void reach(NetworkMember dead) {
        ports.comm().probe(dead.remotePeer(), verdict -> {
            boolean stillDead =
                    table.find(dead.pkiId()).filter(peer -> !peer.isAlive()).isPresent();
            if (verdict.isAccepted() && stillDead) {
                requests.askAnew(dead);
            }
        });
    }
}
