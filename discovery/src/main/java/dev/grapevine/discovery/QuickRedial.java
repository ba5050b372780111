package dev.grapevine.discovery;

import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Backoff;
import dev.grapevine.discovery.liveness.Swim;
import dev.grapevine.proto.PkiId;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Pings a peer about once a second in the first minute after it was suspected or declared dead, so that a short partition ends when the network
 * returns. {@link Reconnector} takes over afterwards. The pings use a new connection, because TCP retransmits ever more rarely on the old one.
 *
 * <p>A peer that is suspected or declared dead is pinged less often in a large network, and each node pings at most
 * eight such peers.
 */
final class QuickRedial implements MembershipListener {
    private static final Duration PERIOD = Duration.ofMinutes(1);
    private static final Backoff BACKOFF =
            Backoff.doubling(Duration.ofMillis(500), Duration.ofSeconds(1)).withJitter(0.25);

    /** The most peers that are pinged. The others return through the rumours of these. */
    private static final int MAX_PEERS = 8;

    /** The wait is multiplied by the number of groups of this size in the network, so that a returning peer is not flooded. */
    private static final int GROUP = 16;

    /** A peer that responds this often and stays dead has another problem than the network. */
    private static final int MAX_GREETINGS = 3;

    private final NodePorts ports;
    private final MembershipTable table;
    private final MembershipRequests requests;
    private final Swim swim;
    private final Map<PkiId, Search> searches = new HashMap<>();
    private boolean stopped;

    QuickRedial(NodePorts ports, MembershipTable table, MembershipRequests requests, Swim swim) {
        this.ports = ports;
        this.table = table;
        this.requests = requests;
        this.swim = swim;
    }

    @Override
    public void left(NetworkMember member) {
        search(member.pkiId());
    }

    @Override
    public void joined(NetworkMember member) {
        end(member.pkiId());
        ports.comm().resetBackoff(member.pkiId());
    }

    @Override
    public void restarted(NetworkMember member) {
        joined(member);
    }

    /** Begins to ping a peer that is suspected or dead. */
    void search(PkiId peer) {
        if (!stopped
                && searches.size() < MAX_PEERS
                && !searches.containsKey(peer)
                && ports.comm().wasDialled(peer)) {
            Search search = new Search(peer);
            searches.put(peer, search);
            search.schedule();
        }
    }

    private void end(PkiId peer) {
        Search search = searches.remove(peer);
        if (search != null) {
            search.alarm.cancel();
        }
    }

    void stop() {
        stopped = true;
        searches.values().forEach(search -> search.alarm.cancel());
        searches.clear();
    }

    private final class Search {
        private final PkiId peer;
        private final Alarm alarm = new Alarm(ports.scheduler());
        private final long began = ports.scheduler().nanoTime();
        private int pings;
        private int outcomes;
        private int greetings;

        /** Pings overlap, and several may be answered at once. Only the first response after each ping counts. */
        private boolean responded;

        private boolean wasUnreachable;

        Search(PkiId peer) {
            this.peer = peer;
        }

        void schedule() {
            Duration wait = BACKOFF.after(pings + 1, ports.scheduler().random());
            alarm.set(wait.multipliedBy(1L + table.alive().size() / GROUP), this::ping);
        }

        private boolean isMissing() {
            return table.find(peer)
                    .filter(known -> !known.isAlive() || swim.isSuspected(peer))
                    .isPresent();
        }

        private void ping() {
            if (!isMissing() || greetings >= MAX_GREETINGS || ports.scheduler().nanoTime() - began > PERIOD.toNanos()) {
                end(peer);
                return;
            }
            int number = ++pings;
            responded = false;
            schedule();
            ports.comm().redial(peer, number == 1, answered -> pinged(number, answered));
        }

        private void abandonStalled() {
            if (table.isAlive(peer)) {
                ports.comm().close(peer, "its connection has stalled");
            }
            ports.comm().restartDial(peer);
        }

        /** A suspect that has responded to all pings in turn is only slow, and a new handshake would slow it further. */
        private void pinged(int number, boolean answered) {
            outcomes++;
            wasUnreachable |= !answered || number > outcomes;
            if (answered && !responded && alarm.isSet() && isMissing() && (wasUnreachable || !table.isAlive(peer))) {
                responded = true;
                if (greetings++ == 0) {
                    abandonStalled();
                }
                table.find(peer).map(KnownPeer::member).ifPresent(requests::askAnew);
            }
        }
    }
}
