package dev.grapevine.discovery;

import dev.grapevine.comm.ConnectionInfo;
import dev.grapevine.comm.RemotePeer;
import dev.grapevine.discovery.store.MembershipSnapshotStore.LostAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps the addresses of the peers that the table has forgotten without a leave message, and dials a few of them in each
 * round. They are the only way back after a long partition if no bootstrap peer is left. It dials the address and not the
 * identity, because both sides may have renewed their certificates since.
 *
 * <p>The table forgets a failed peer after 500 s by default. This class then dials its address for seven days, also
 * after a restart, and keeps the last 256 addresses. Each round of 25 s dials two addresses, so each of ten lost
 * peers is dialled about every two minutes.
 */
final class LostPeers implements MembershipListener {
    static final Duration SOUGHT = Duration.ofDays(7);
    static final int MOST = 256;
    static final int PER_ROUND = 2;

    private final NodePorts ports;
    private final MembershipRequests requests;

    /** The time at which each address was lost. The address that is dialled next comes first. */
    private final Map<String, Instant> lost = new LinkedHashMap<>();

    private Runnable onChange = () -> {};
    private boolean stopped;

    LostPeers(NodePorts ports, MembershipRequests requests) {
        this.ports = ports;
        this.requests = requests;
    }

    void onChange(Runnable listener) {
        onChange = listener;
    }

    void add(NetworkMember member) {
        String address = member.preferredEndpoint();
        boolean isTaken = address.equals(ports.membership().self().preferredEndpoint())
                || ports.membership().alive().stream()
                        .anyMatch(other -> other.preferredEndpoint().equals(address));
        if (!address.isEmpty() && !isTaken) {
            restore(new LostAddress(address, ports.scheduler().wallTime()));
            onChange.run();
        }
    }

    void restore(LostAddress saved) {
        lost.put(saved.address(), saved.since());
        if (lost.size() > MOST) {
            lost.entrySet().stream()
                    .min(Map.Entry.comparingByValue())
                    .ifPresent(oldest -> lost.remove(oldest.getKey()));
        }
    }

    List<LostAddress> all() {
        return lost.entrySet().stream()
                .map(each -> new LostAddress(each.getKey(), each.getValue()))
                .toList();
    }

    @Override
    public void joined(NetworkMember member) {
        remove(member.preferredEndpoint());
    }

    private void remove(String address) {
        if (lost.remove(address) != null) {
            onChange.run();
        }
    }

    void round() {
        Instant oldest = ports.scheduler().wallTime().minus(SOUGHT);
        if (lost.values().removeIf(since -> since.isBefore(oldest))) {
            onChange.run();
        }
        for (LostAddress next : all().stream().limit(PER_ROUND).toList()) {
            lost.remove(next.address());
            lost.put(next.address(), next.since());
            ports.comm()
                    .handshake(
                            new RemotePeer(next.address(), null),
                            found -> found.accepted().ifPresent(peer -> greet(next.address(), peer)));
        }
    }

    private void greet(String address, ConnectionInfo found) {
        if (stopped) {
            return;
        }
        if (ports.membership().isAlive(found.pkiId())) {
            remove(address);
        } else {
            requests.request(0, found.mspId().equals(ports.self().mspId()))
                    .then(request -> ports.comm().send(request, new RemotePeer(address, found.pkiId())));
        }
    }

    void stop() {
        stopped = true;
    }
}
