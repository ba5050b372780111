package dev.grapevine.discovery;

import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.time.PeriodicTasks;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.discovery.store.MembershipSnapshotStore;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tries to reach the peers that are not alive: bootstrap and anchor peers, dead and forgotten ones, and those of the last run. On the loop only. */
public final class Dialling {
    private static final int SWEEPS_PER_MEMORY = 100;

    final Reconnector reconnector;
    final QuickRedial redial;
    private final DiscoveryConfig config;
    private final KnownMembers members;
    private final MembershipTable table;
    private final Connector connector;
    private final LostPeers lost;
    private final SnapshotKeeper snapshots;

    Dialling(DiscoveryConfig config, KnownMembers members, MembershipSnapshotStore store) {
        NodePorts ports = members.ports;
        this.config = config;
        this.members = members;
        this.table = members.table;
        this.reconnector = new Reconnector(config, ports, table, members.requests, members.swim);
        this.redial = new QuickRedial(ports, table, members.requests, members.swim);
        this.connector = new Connector(config, ports, members.own, members.requests);
        this.lost = new LostPeers(ports, members.requests);
        this.snapshots = new SnapshotKeeper(store, ports, table, lost, members.own);
        List.of(redial, connector, lost).forEach(members::addListener);
    }

    void start(PeriodicTasks periodic) {
        Scheduler scheduler = members.ports.scheduler();
        periodic.every(config.get(MembershipKeys.RECONNECT_INTERVAL), reconnector::round);
        periodic.every(config.get(MembershipKeys.RECONNECT_INTERVAL), lost::round);
        periodic.every(
                config.memory().dividedBy(SWEEPS_PER_MEMORY),
                () -> table.sweep(config.memory(), connector::isLandmark, lost::add));
        // Memory of others, however odd, is no reason not to start.
        scheduler.attempt(snapshots::load);
        scheduler.attempt(reconnector::round);
        scheduler.attempt(lost::round);
        connector.connectToBootstrap();
    }

    void stop() {
        connector.stop();
        redial.stop();
        lost.stop();
        snapshots.stop();
    }

    public Connector connector() {
        return connector;
    }

    /** Returns the addresses of the seeds and the failed peers that may be running, although they do not respond. */
    public List<String> unreached() {
        Set<String> taken =
                table.alive().stream().map(NetworkMember::preferredEndpoint).collect(Collectors.toSet());
        Stream<String> failed = table.with(KnownPeer.Presence.DEAD)
                .filter(peer -> peer.ending() == KnownPeer.Ending.SILENT)
                .map(peer -> peer.member().preferredEndpoint());
        return Stream.concat(connector.silentSeeds().stream(), failed)
                .filter(address -> !taken.contains(address))
                .distinct()
                .toList();
    }

    /** Whether a peer that has gone is still dialled, because it is not forgotten yet or is a bootstrap or anchor peer. */
    public boolean redials(NetworkMember gone) {
        return table.find(gone.pkiId()).isPresent() || connector.isLandmark(gone);
    }

    /**
     * Whether a peer that has gone is a bootstrap or anchor peer, or was seen to go and has not been forgotten since. Other peers' lists
     * do not count, because a Go peer may list a retired peer for ever.
     */
    public boolean misses(NetworkMember gone) {
        return members.endingOf(gone.pkiId()) != KnownPeer.Ending.UNSEEN || connector.isLandmark(gone);
    }

    /** Whether this peer has caught up neither in this run, nor in an earlier run that has left the addresses of other peers. */
    public boolean isNewcomer() {
        return snapshots.isNewcomer();
    }

    /** Records that this peer has caught up with the shared data. */
    public void caughtUp() {
        snapshots.caughtUp();
    }
}
