package dev.grapevine.election;

import dev.grapevine.base.settings.ElectionKeys;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.proto.PkiId;
import java.time.Duration;
import java.util.Optional;
import org.hyperledger.fabric.protos.gossip.LeadershipMessage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fabric's election: who hears no leader proposes itself, the smallest PKI-ID among the proposals leads, and of two leaders
 * the larger steps down when it hears the smaller.
 *
 * <p>On the wire it is Fabric's. Inside it differs in one point: a follower counts the silence from the last declaration it
 * heard, as core.yaml describes {@code leaderAliveThreshold}, where Fabric's code looks back over fixed windows of that
 * length. A lost leader is thus replaced in at most threshold + election duration (15 s) instead of up to 25 s. A peer
 * that notices failures by probes does not wait for the silence, and collects proposals for a tenth of the time. And a peer whose
 * view says that it is not eligible neither stands for election nor leads.
 *
 * <p>A leader repeats its declaration of leadership at once when another peer proposes itself, or when a Grapevine peer
 * with a larger PKI-ID declares itself leader. It sends at most ten declarations a second.
 *
 * <p>If a candidate has discovered more peers during the election, it repeats its proposal and waits another 0.5 s.
 *
 * <p>On a slow link, a leader's declarations can queue behind large blocks. A follower then waits up to 60 s for a
 * declaration, and a peer that is catching up over such a link does not begin to lead.
 */
final class DynamicElection implements Election {
    /**
     * Shortest time between two declarations. A leader answers proposals and rivals at once; without this floor
     * one peer could make it push to the whole organisation as often as it likes.
     */
    private static final Duration FLOOR = Duration.ofMillis(100);

    private final Logger log = LoggerFactory.getLogger(Election.class);
    private final ElectionConfig config;
    private final PkiId self;
    private final ElectionView view;
    private final LeadershipMessages messages;
    private final LeadershipReport report;
    private final Scheduler scheduler;

    private Phase phase = Phase.NEW;
    private final Alarm alarm;
    /** The smallest PKI-ID that beats us and has proposed itself since the last declaration we heard. */
    private @Nullable PkiId betterCandidate;

    /** The smallest peer that declared of late, while we follow; none if we follow a better candidate that has not declared yet. */
    private @Nullable PkiId followed;

    private long followedAt;

    /** The better candidate that we follow until it has declared. */
    private @Nullable PkiId awaited;

    /** The next election follows upon the certain end of a leader. */
    private boolean prompt;

    private long declaredAt;

    DynamicElection(
            ElectionConfig config,
            PkiId self,
            ElectionView view,
            LeadershipMessages messages,
            LeadershipReport report,
            Scheduler scheduler) {
        this.config = config;
        this.self = self;
        this.view = view;
        this.messages = messages;
        this.report = report;
        this.scheduler = scheduler;
        this.alarm = new Alarm(scheduler);
    }

    @Override
    public void start() {
        if (phase != Phase.NEW) {
            throw new IllegalStateException("an election is started once; this one is " + phase);
        }
        enter(Phase.SETTLING);
    }

    @Override
    public void stop() {
        enter(Phase.STOPPED);
    }

    @Override
    public boolean isLeader() {
        return phase == Phase.LEADING;
    }

    @Override
    public Optional<PkiId> leader() {
        return switch (phase) {
            case LEADING -> Optional.of(self);
            case FOLLOWING -> Optional.ofNullable(followed).filter(view::has);
            case NEW, SETTLING, PROPOSING, YIELDING, STOPPED -> Optional.empty();
        };
    }

    @Override
    public void yieldLeadership() {
        if (phase == Phase.LEADING) {
            enter(Phase.YIELDING);
        }
    }

    @Override
    public void receive(LeadershipMessage message) {
        if (phase == Phase.NEW || phase == Phase.STOPPED || message.getPkiId().isEmpty()) {
            return;
        }
        PkiId sender = new PkiId(message.getPkiId());
        if (!view.has(sender)) {
            return;
        }
        if (message.getIsDeclaration()) {
            onDeclaration(sender);
        } else if (phase == Phase.LEADING) {
            answer();
        } else {
            consider(sender);
        }
    }

    private void answer() {
        armAt(declaredAt + FLOOR.toNanos(), () -> enter(Phase.LEADING));
    }

    private void consider(PkiId candidate) {
        PkiId best = betterCandidate;
        if (candidate.compareTo(best == null ? self : best) < 0) {
            betterCandidate = candidate;
        }
    }

    private boolean isBetter(PkiId other) {
        return other.compareTo(self) < 0;
    }

    @Override
    public void lost(PkiId peer) {
        if (peer.equals(betterCandidate)) {
            betterCandidate = null;
        }
        boolean led = peer.equals(followed) || (followed == null && peer.equals(awaited));
        if (phase == Phase.FOLLOWING && led && view.noticesFailures()) {
            prompt = true;
            enter(Phase.PROPOSING);
        }
    }

    /** A plain peer must be contested at Fabric's pace: by a leader's next regular declaration, or by a stand-in that already follows it. */
    private void onDeclaration(PkiId leader) {
        if (!isBetter(leader) && phase == Phase.LEADING) {
            if (!view.isPlain(leader)) {
                answer();
            }
        } else if (!isBetter(leader) && leader.equals(followed) && view.wouldSaveStreamOf(leader)) {
            enter(Phase.LEADING);
        } else {
            if (!followsSmallerThan(leader)) {
                followed = leader;
                followedAt = scheduler.nanoTime();
            }
            enter(Phase.FOLLOWING);
        }
    }

    /** Of two leaders the larger steps down, but may declare once more before it has heard of the smaller. */
    private boolean followsSmallerThan(PkiId leader) {
        PkiId other = followed;
        return other != null
                && other.compareTo(leader) < 0
                && view.has(other)
                && scheduler.nanoTime() - followedAt
                        < config.get(ElectionKeys.LEADER_ALIVE_THRESHOLD).toNanos();
    }

    /** The only place where the phase changes; each phase's own work begins here, and sets the next turn before anything else. */
    private void enter(Phase wanted) {
        boolean stands = wanted == Phase.PROPOSING || wanted == Phase.LEADING;
        Phase next = stands && !view.isEligible() ? Phase.FOLLOWING : wanted;
        if (next != phase) {
            log.debug("Election phase changed: to={} from={}", next, phase);
        }
        phase = next;
        switch (next) {
            case NEW -> throw new IllegalArgumentException("there is no way back to " + next);
            case SETTLING -> settle(scheduler.nanoTime());
            case PROPOSING -> propose();
            case LEADING -> declare();
            case FOLLOWING -> follow();
            case YIELDING -> alarm.set(config.yieldPeriod(), () -> enter(Phase.PROPOSING));
            case STOPPED -> {
                alarm.cancel();
                report.ended();
            }
        }
        if (next != Phase.STOPPED) {
            report.leads(isLeader());
        }
    }

    private void settle(long since) {
        int size = view.peers().size();
        alarm.set(config.get(ElectionKeys.MEMBERSHIP_SAMPLE_INTERVAL), () -> {
            boolean graceIsOver = scheduler.nanoTime() - since
                    >= config.get(ElectionKeys.STARTUP_GRACE_PERIOD).toNanos();
            if (graceIsOver || (view.peers().size() == size && !view.isSearching())) {
                enter(Phase.PROPOSING);
            } else {
                settle(since);
            }
        });
    }

    private void propose() {
        followed = null;
        Duration collecting =
                prompt ? config.promptElectionDuration() : config.get(ElectionKeys.LEADER_ELECTION_DURATION);
        prompt = false;

        int audience = view.peers().size();
        alarm.set(collecting, () -> {
            if (betterCandidate == null && view.peers().size() > audience) {
                // The leader may be among the peers that have appeared since the proposal.
                alarm.set(config.promptElectionDuration(), this::conclude);
                view.gossip(messages.proposal());
            } else {
                conclude();
            }
        });
        view.gossip(messages.proposal());
    }

    private void conclude() {

        enter(betterCandidate == null ? Phase.LEADING : Phase.FOLLOWING);
    }

    private void declare() {
        alarm.set(config.declarationPeriod(), () -> enter(Phase.LEADING));
        declaredAt = scheduler.nanoTime();
        followed = null;
        view.gossip(messages.declaration());
    }

    private void follow() {
        awaited = betterCandidate;
        betterCandidate = null;
        alarm.set(config.get(ElectionKeys.LEADER_ALIVE_THRESHOLD), () -> {
            // A peer that has stopped leading may go on sending, so its declarations are not awaited for ever.
            boolean delayed = followed != null
                    && view.isDelayed(followed)
                    && scheduler.nanoTime() - followedAt < config.yieldPeriod().toNanos();
            enter(delayed ? Phase.FOLLOWING : Phase.PROPOSING);
        });
    }

    private void armAt(long nanoTime, Runnable task) {
        alarm.set(Duration.ofNanos(Math.max(0, nanoTime - scheduler.nanoTime())), task);
    }
}
