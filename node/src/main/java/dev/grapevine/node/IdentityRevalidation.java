package dev.grapevine.node;

import dev.grapevine.base.time.Scheduler;
import dev.grapevine.comm.Comm;
import dev.grapevine.crypto.IdentityStore;
import dev.grapevine.discovery.Discovery;
import dev.grapevine.gossip.GossipNode;
import dev.grapevine.proto.PkiId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sees to it that whoever's identity is no longer good is gone everywhere: from the links, the membership and the identity
 * pull (as Fabric does since 2.5.11).
 */
final class IdentityRevalidation {
    private static final Logger log = LoggerFactory.getLogger(IdentityRevalidation.class);
    private static final Duration SCAN_INTERVAL = Duration.ofSeconds(10);

    private final Scheduler scheduler;
    private final IdentityStore identities;
    private final Comm comm;
    private final Discovery discovery;
    private final GossipNode gossip;
    private Scheduler.Timer scan = () -> {};
    private Runnable afterwards = () -> {};

    IdentityRevalidation(
            Scheduler scheduler, IdentityStore identities, Comm comm, Discovery discovery, GossipNode gossip) {
        this.scheduler = scheduler;
        this.identities = identities;
        this.comm = comm;
        this.discovery = discovery;
        this.gossip = gossip;
    }

    void start() {
        scan = scheduler.every(SCAN_INTERVAL, this::purge);
    }

    private void purge() {
        Instant now = scheduler.wallTime();
        // The first reason has Fabric's words and spelling.
        forget(identities.purgeExpired(now), "gossipping peer identity expired");
        forget(identities.purge(now), "it is unused");
    }

    void stop() {
        scan.cancel();
    }

    /** Adds a task that judges identities held elsewhere, after each revalidation of the ones held here. */
    void onRevalidation(Runnable told) {
        afterwards = told;
    }

    /** Judges every identity again, after trust has changed. */
    void revalidate() {
        forget(identities.revalidate(), "neither the local MSP nor a joined channel accepts it any more");
        afterwards.run();
    }

    private void forget(List<PkiId> removed, String reason) {
        removed.forEach(peer -> scheduler.attempt(() -> {
            log.info("Purging a peer's identity: peer={} reason={}", peer, reason);
            comm.close(peer, reason);
            discovery.purge(peer, "its identity was purged: " + reason);
            gossip.identityRemoved(peer);
        }));
    }
}
