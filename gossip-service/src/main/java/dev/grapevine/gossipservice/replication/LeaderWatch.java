package dev.grapevine.gossipservice.replication;

import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.discovery.Discovery;
import dev.grapevine.discovery.MembershipListener;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.proto.PkiId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Notices within seconds that a leader has died which is a plain Fabric peer: it answers no probes of ours, but gRPC pings as long as it lives.
 * Only the peers that would lead next ping the leader, to spare it the pings of everybody. Runs no timer while there is no plain peer.
 *
 * <p>Three peers ping a Go leader every second. They declare it dead after three pings without a response, or sooner if a ping fails with an
 * error or the connection breaks.
 */
final class LeaderWatch implements MembershipListener {
    private static final Duration PERIOD = Duration.ofSeconds(1);

    /** Peers that ask. */
    private static final int WATCHERS = 3;

    /** Pings since the last answer, of which one has failed, that show a leader's death: one may be lost. */
    private static final int FAILED = 2;

    /** The same where none has failed yet, as connecting takes long to give up. */
    private static final int SILENT = 3;

    /** The same where the leader's link has broken too. */
    private static final int SILENT_AFTER_BREAK = 1;

    private final Discovery discovery;
    private final Alarm alarm;
    private final Supplier<Optional<PkiId>> leader;
    private final Supplier<List<NetworkMember>> electors;
    private @Nullable PkiId watched;
    private int unanswered;

    /** The last ping was sent after the leader's link had broken, and is still under way. */
    private boolean pendingSinceBreak;

    /**
     * @param leader whom we follow
     * @param electors the others of our organisation in the channel
     */
    LeaderWatch(
            Discovery discovery,
            Scheduler scheduler,
            Supplier<Optional<PkiId>> leader,
            Supplier<List<NetworkMember>> electors) {
        this.discovery = discovery;
        this.alarm = new Alarm(scheduler);
        this.leader = leader;
        this.electors = electors;
    }

    void start() {
        if (discovery.membership().noticesFailures()) {
            discovery.membership().addListener(this);
            watch();
        }
    }

    @Override
    public void joined(NetworkMember member) {
        watch();
    }

    @Override
    public void updated(NetworkMember member) {
        watch();
    }

    private void watch() {
        if (!alarm.isSet() && !discovery.membership().plain().isEmpty()) {
            alarm.set(PERIOD, this::look);
        }
    }

    void stop() {
        discovery.membership().removeListener(this);
        alarm.cancel();
    }

    private void look() {
        watch();
        leader.get()
                .flatMap(discovery.membership()::lookup)
                .filter(member -> !discovery.membership().isProbed(member) && isNextToLead())
                .ifPresent(this::ask);
    }

    private boolean isNextToLead() {
        PkiId self = discovery.membership().self().pkiId();
        return electors.get().stream()
                        .filter(discovery.membership()::isProbed)
                        .filter(elector -> elector.pkiId().compareTo(self) < 0)
                        .count()
                < WATCHERS;
    }

    private void ask(NetworkMember leading) {
        if (!leading.pkiId().equals(watched)) {
            watched = leading.pkiId();
            unanswered = 0;
            pendingSinceBreak = false;
        }
        boolean broken = discovery.ports().comm().isBroken(leading.pkiId());
        suspectAfter(broken && pendingSinceBreak ? SILENT_AFTER_BREAK : SILENT, leading);
        pendingSinceBreak = broken;
        unanswered++;
        discovery.ping(leading, answered -> {
            if (!leading.pkiId().equals(watched)) {
                return;
            }
            pendingSinceBreak = false;
            if (answered) {
                unanswered = 0;
            } else if (alarm.isSet()) {
                suspectAfter(FAILED, leading);
            }
        });
    }

    private void suspectAfter(int pings, NetworkMember leading) {
        if (unanswered >= pings) {
            unanswered = 0;
            discovery.suspect(leading.pkiId());
        }
    }
}
