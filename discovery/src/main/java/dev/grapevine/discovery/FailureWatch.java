package dev.grapevine.discovery;

import dev.grapevine.base.settings.ExtensionKeys;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.discovery.KnownPeer.Ending;
import dev.grapevine.discovery.liveness.PhiAccrualDetector;
import dev.grapevine.discovery.liveness.SilenceDetector;
import dev.grapevine.discovery.liveness.Swim;
import dev.grapevine.discovery.liveness.TimeoutDetector;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Timestamp;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Declares peers dead. Plain Fabric peers are judged by their silence, those that speak the extensions as configured: by
 * probes ({@link Swim}) or by their silence too.
 */
final class FailureWatch {
    /** A second failure to reach a peer counts if it follows the first within this time. */
    private static final Duration IN_A_ROW = Duration.ofMinutes(1);

    private final Logger log = LoggerFactory.getLogger(FailureWatch.class);
    private final DiscoveryConfig config;
    private final NodePorts ports;
    private final MembershipTable table;
    private final Swim swim;
    private final SilenceDetector plain;
    private final SilenceDetector capable;
    private final Map<PkiId, Long> missed = new TreeMap<>();
    private BiConsumer<NetworkMember, String> departures = (member, why) -> {};

    FailureWatch(DiscoveryConfig config, NodePorts ports, MembershipTable table, Swim swim) {
        this.config = config;
        this.ports = ports;
        this.table = table;
        this.swim = swim;
        this.plain = new TimeoutDetector(config.get(MembershipKeys.ALIVE_EXPIRATION_TIMEOUT));
        FailureDetection detection = config.detection();
        this.capable = detection.kind() == FailureDetection.Kind.PHI
                ? new PhiAccrualDetector(config.get(MembershipKeys.ALIVE_TIME_INTERVAL), detection.phiThreshold())
                : new TimeoutDetector(config.get(MembershipKeys.ALIVE_EXPIRATION_TIMEOUT));
    }

    void onDeparture(BiConsumer<NetworkMember, String> listener) {
        departures = listener;
    }

    void heard(Alive alive) {
        boolean speaks = config.get(ExtensionKeys.EXTENSIONS) && alive.revision() > 0;
        SilenceDetector silence = speaks ? capable : plain;
        (speaks ? plain : capable).forget(alive.pkiId());
        if (speaks && config.probes()) {
            swim.heard(alive.pkiId());
        } else {
            silence.heard(alive.pkiId(), ports.scheduler().nanoTime());
        }
    }

    private boolean isProbed(PkiId pkiId) {
        return config.probes()
                && table.find(pkiId)
                        .filter(peer -> peer.member().revision() > 0)
                        .isPresent();
    }

    /** Buries all who have been silent for too long. */
    void check() {
        long now = ports.scheduler().nanoTime();
        plain.failed(now).forEach(pkiId -> bury(pkiId, "its heartbeats have stopped"));
        capable.failed(now).forEach(pkiId -> bury(pkiId, "its heartbeats have stopped"));
    }

    /**
     * Could not be reached, or broke a link with messages on it: enough to bury a plain peer. One that can refute is suspected when it
     * happens twice in a row. Where many start together, those whom all dial are late with their handshakes, and the accusations and
     * refutations of a first failure would make them later still.
     */
    void unreachable(PkiId pkiId) {
        if (isProbed(pkiId)) {
            long now = ports.scheduler().nanoTime();
            Long before = missed.put(pkiId, now);
            if (before != null && now - before < IN_A_ROW.toNanos()) {
                swim.doubt(pkiId);
            }
        } else if (ports.comm().connection(pkiId).isEmpty()) {
            // A peer behind a closed port may have dialled in while our dial was timing out.
            suspect(pkiId);
        }
    }

    /** A peer's link has broken. A plain peer answers no probes, so it is left to the next dial. */
    void linkBroke(PkiId pkiId) {
        if (isProbed(pkiId)) {
            swim.linkBroke(pkiId);
        }
    }

    /** Nothing listens where it was: it has ended. The others are told. A peer that leaves closes its port sooner than its leave message is verified. */
    void refused(PkiId pkiId) {
        if (table.isAlive(pkiId) && isProbed(pkiId) && !swim.mayBeLeaving(pkiId)) {
            swim.doubt(pkiId);
            bury(pkiId, "its port is closed", Ending.REFUSED);
        }
    }

    /** A peer shares no channel with this node any more. The peer is well, so no rumour is spread. */
    void parted(PkiId pkiId) {
        if (table.isAlive(pkiId)) {
            log.info("A peer no longer shares a channel with this peer: {}", pkiId);
            remove(pkiId, "no common channel", Ending.PARTED);
        }
    }

    void suspect(PkiId pkiId) {
        if (table.isAlive(pkiId)) {
            bury(pkiId, "presumed dead");
        }
    }

    /** Buries a peer at whose address another one responds. It has sent no leave message, so nobody is to wait for its restart. */
    void replaced(PkiId pkiId, String why) {
        if (table.isAlive(pkiId)) {
            bury(pkiId, why);
        }
    }

    /** Buries a peer whose suspicion has run out. */
    void failed(PkiId pkiId, String why) {
        if (table.isAlive(pkiId) && isProbed(pkiId)) {
            bury(pkiId, why);
        }
    }

    void departed(PkiId pkiId, Timestamp time) {
        table.find(pkiId)
                .ifPresent(known -> known.outdate(time, ports.scheduler().wallNanos()));
        if (table.isAlive(pkiId)) {
            bury(pkiId, "it sent a leave message", Ending.LEFT);
        } else {
            table.leftAfterAll(pkiId);
        }
    }

    private void bury(PkiId pkiId, String why) {
        bury(pkiId, why, Ending.SILENT);
    }

    private void bury(PkiId pkiId, String why, Ending ending) {
        log.info("Peer is offline: peer={} reason={}", pkiId, why);
        if (isProbed(pkiId)) {
            table.find(pkiId)
                    .ifPresent(peer -> peer.fellSilent(ports.scheduler().nanoTime()));
        }
        remove(pkiId, why, ending);
    }

    private void remove(PkiId pkiId, String why, Ending ending) {
        silent(pkiId);
        report(pkiId, why);
        table.find(pkiId).ifPresent(peer -> peer.ended(ending));
        table.bury(pkiId, !ending.isOrderly());
        ports.comm().close(pkiId, why);
    }

    private void report(PkiId pkiId, String why) {
        table.find(pkiId)
                .filter(KnownPeer::isAlive)
                .ifPresent(peer -> ports.scheduler().attempt(() -> departures.accept(peer.member(), why)));
    }

    private void silent(PkiId pkiId) {
        plain.forget(pkiId);
        capable.forget(pkiId);
        missed.remove(pkiId);
    }

    /** A peer leaves the table for good. */
    void forget(PkiId pkiId, String why) {
        silent(pkiId);
        report(pkiId, why);
        table.forget(pkiId);
    }
}
