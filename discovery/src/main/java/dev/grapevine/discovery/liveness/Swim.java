package dev.grapevine.discovery.liveness;

import static dev.grapevine.proto.metrics.GossipMetrics.GOSSIP_LIVENESS_REFUTATIONS;
import static dev.grapevine.proto.metrics.GossipMetrics.GOSSIP_LIVENESS_SUSPICIONS;

import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Pending;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.RateLimit;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.Timestamp;
import dev.grapevine.proto.extension.Extension;
import dev.grapevine.proto.extension.ProbeAnswer;
import dev.grapevine.proto.extension.ProbeRequest;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Failure detection among peers that speak the extensions. A peer that fails a probe is suspected; unless it is heard of
 * while the suspicion lasts, it is dead. What others say begins or shortens a suspicion, no more: the accused answers with
 * a new alive message, and one that is only slow is cleared by its first late answer.
 *
 * <p>One sender can start 32 suspicions at once, and then one every 2 s. A peer responds to probes even before it has their sender's alive message.
 * A {@code ProbeAnswer} with the number 0 reports that bulk data is arriving, and answers any probe of its sender.
 *
 * <p>Large messages can delay probes on a slow link. So data that keeps arriving from a peer counts as that peer's
 * response to a probe. The receiver of such data sends the {@code ProbeAnswer} with the number 0 at most every 200 ms.
 *
 * <p>A peer that receives a suspicion about one of its probe targets probes that target at once.
 *
 * <p>If peer A has declared B dead and then gets a message from B, A tells B that it is suspected, so that B can refute
 * the suspicion. If another peer's membership response lists B as alive with no newer alive message, {@code Reconnector} pings B.
 * Such responses cause at most one ping of B in half of {@code peer.gossip.pullInterval}, which is 2 s by default. The periodic
 * attempts to reach dead peers do not count against that limit.
 */
public final class Swim {
    private final Logger log = LoggerFactory.getLogger(Swim.class);
    private final LivenessConfig config;
    private final PkiId self;
    private final LivenessPorts ports;
    private final LivenessListener listener;
    private final ProbeRing ring;
    private final RumourMill rumours;
    private final Suspicions suspicions;
    private final Prober prober;
    private final BrokenLinks brokenLinks;
    private final IndirectProber helper;
    private final RumourIntake intake;
    private final Statements statements;
    /** Suspicions that one peer may begin: each costs the accused a refutation that goes to all members. */
    private final RateLimit accusations;

    private final FalseAlarms falseAlarms;

    private final Messenger messenger;
    private final Meters.Counter suspected;
    private final Meters.Counter refutations;
    /** Set for as long as we have refuted just now. */
    private final Alarm refuted;

    /** Peers against whom an accusation is being signed. A sign of life withdraws it. */
    private final Set<PkiId> accusing = new HashSet<>();

    /** When each peer has last said that bulk data from this one is arriving. */
    private final Map<PkiId, Long> progressReports = new HashMap<>();

    private final Scheduler scheduler;
    private boolean running;
    private @Nullable Rumour farewell;
    private @Nullable Timestamp farewellTime;

    public Swim(
            LivenessConfig config,
            PkiId self,
            Scheduler scheduler,
            Meters meters,
            LivenessPorts ports,
            LivenessListener listener) {
        this.listener = listener;
        this.scheduler = scheduler;
        this.config = config;
        this.self = self;
        this.ports = ports;
        this.ring = new ProbeRing(self);
        this.rumours = new RumourMill(config, scheduler, meters, ring, ports);
        this.suspicions = new Suspicions(config, scheduler, ring, ports::afterChecks, this::expired);
        this.messenger = new Messenger(ports, rumours, suspicions);
        Awareness awareness = new Awareness(config.awarenessMaximum());
        this.brokenLinks = new BrokenLinks(config, scheduler, ring, awareness, messenger, this::doubt, this::vanished);
        this.prober = new Prober(config, scheduler, meters, ring, awareness, messenger, this::doubt);
        this.helper = new IndirectProber(config, scheduler, messenger);
        this.intake = new RumourIntake(self, ports, listener, ring, suspicions, this::hear);
        this.statements = new Statements(self, ports);
        this.accusations = new RateLimit(scheduler, 0.5, 32, 10_000);
        this.falseAlarms = new FalseAlarms(scheduler, log::info);
        this.suspected = GOSSIP_LIVENESS_SUSPICIONS.in(meters);
        this.refuted = new Alarm(scheduler);
        this.refutations = GOSSIP_LIVENESS_REFUTATIONS.in(meters);
    }

    /**
     * Begins.
     *
     * @param probing whether we look for failures too; else we only answer and refute
     */
    public void start(boolean probing) {
        running = true;
        if (probing) {
            prober.start();
        }
    }

    /** Signs the farewell unless the signed one is current, and then runs {@code done}, also after a failure. */
    public void prepareFarewell(Runnable done) {
        Timestamp last = ports.lastHeard(self).orElse(null);
        if (!running || last == null || last.equals(farewellTime)) {
            done.run();
            return;
        }
        Pending<Rumour> signed = statements.farewell(last);
        signed.then(rumour -> {
            farewell = rumour;
            farewellTime = last;
        });
        signed.whenSettled(done);
    }

    /** Says farewell to the neighbours and ends. */
    public void stop() {
        if (running) {
            prepareFarewell(() -> {});
            running = false;
            if (farewell != null) {
                rumours.add(farewell);
            }
            rumours.round(Integer.MAX_VALUE);
            prober.stop();
            brokenLinks.stop();
            suspicions.clear();
            falseAlarms.clear();
            rumours.stop();
        }
    }

    /** A peer that speaks the extensions has come to life. */
    public void joined(PkiId peer) {
        ring.add(peer);
    }

    /** A peer is no longer alive, or does not speak the extensions any more. */
    public void left(PkiId peer) {
        ring.remove(peer);
        progressReports.remove(peer);
        accusing.remove(peer);
        prober.left(peer);
        brokenLinks.end(peer);
        suspicions.clear(peer);
    }

    /** A peer has started anew, so its broken link is explained and its next handshake is a first one. */
    public void restarted(PkiId peer) {
        brokenLinks.end(peer);
        prober.left(peer);
        if (running && ring.contains(peer) && ports.isLinked(peer)) {
            // The link may lead to the earlier process, which then learns that it has a twin.
            ports.echo(peer);
        }
    }

    /** A newer alive message of a peer has come. */
    public void heard(PkiId peer) {
        brokenLinks.beginAgain(peer);
        accusing.remove(peer);
        if (suspicions.clear(peer)) {
            log.debug("Peer refuted a suspicion: peer={}", peer);
            falseAlarms.add(peer);
        }
    }

    /** Spreads an alive message that is news of its peer. */
    public void announce(PkiId peer, SignedGossipMessage alive) {
        rumours.add(new Rumour(peer, peer, alive));
    }

    /** The link to a peer has broken without a leave message. */
    public void linkBroke(PkiId peer) {
        if (running) {
            prober.linkBroke(peer);
            brokenLinks.broke(peer);
        }
    }

    private void vanished(PkiId peer) {
        tellOfFailure(peer);
        listener.failed(peer, "its connection broke, and nobody could reach it again");
    }

    /** Suspects a peer for what we have found out ourselves. */
    public void doubt(PkiId peer) {
        Timestamp last = ports.lastHeard(peer).orElse(null);
        if (running && last != null && suspicions.isNews(peer, self) && accusing.add(peer)) {
            statements
                    .accusation(peer, last, false)
                    .then(
                            accusation -> {
                                if (accusing.remove(peer) && running) {
                                    suspect(accusation);
                                    rumours.add(accusation);
                                }
                            },
                            failure -> accusing.remove(peer));
        }
    }

    private boolean suspect(Rumour accusation) {
        if (!suspicions.isSuspected(accusation.about())) {
            log.debug("Peer is suspected: peer={} by={}", accusation.about(), accusation.by());
            suspected.increment();
            listener.suspected(accusation.about());
        }
        return suspicions.accuse(accusation);
    }

    private void expired(PkiId peer, boolean accusedByUs) {
        if (accusedByUs) {
            tellOfFailure(peer);
        }
        listener.failed(peer, "it neither responded to probes nor refuted the suspicion");
    }

    private void tellOfFailure(PkiId peer) {
        Timestamp last = ports.lastHeard(peer).orElseThrow();
        statements.accusation(peer, last, true).then(accusation -> {
            if (running && ports.lastHeard(peer).orElse(last).equals(last)) {
                rumours.add(accusation);
            }
        });
    }

    /** A genuine accusation or farewell has come. */
    private void hear(Rumour rumour) {
        if (rumour.about().equals(self)) {
            refute(rumour.by());
        } else if (!rumour.isAccusation()) {
            rumours.add(rumour);
        } else if (suspicions.isSuspected(rumour.about()) || accusations.allows(rumour.by())) {
            boolean fresh = !suspicions.isSuspected(rumour.about());
            if (suspect(rumour)) {
                rumours.add(rumour);
            }
            if (fresh && ring.targets().contains(rumour.about())) {
                prober.probe(rumour.about());
            }
        }
    }

    /** At most once in half a probe interval, whoever accuses us how often; the accuser is told first. */
    private void refute(PkiId accuser) {
        if (refuted.isSet() || !running) {
            return;
        }
        refuted.set(config.probeInterval().dividedBy(2), () -> {});
        refutations.increment();
        ports.refute().then(alive -> {
            announce(self, alive);
            rumours.tell(accuser);
            rumours.round(config.gossipPeers());
        });
    }

    /** Somebody we have given up speaks to us: it does not know, and only a new alive message of its own brings it back. */
    public void correct(PkiId stranger) {
        if (accusations.allows(stranger)) {
            ports.echo(stranger);
            tellOfDeath(stranger, stranger);
        }
    }

    /** Tells a peer whom we have given up; for it that is an accusation like any other, which the accused may refute. */
    public void tellOfDeath(PkiId peer, PkiId dead) {
        ports.lastKnown(dead)
                .filter(last -> running)
                .ifPresent(last ->
                        statements.accusation(dead, last, true).then(accusation -> messenger.say(peer, accusation)));
    }

    /** The peers that this node probes and the peers that probe it. */
    public List<PkiId> neighbours() {
        return ring.neighbours();
    }

    /** Whether a leave message in a peer's name is being verified. */
    public boolean mayBeLeaving(PkiId peer) {
        return ports.isVerifyingFarewell(peer);
    }

    public boolean isSuspected(PkiId peer) {
        return suspicions.isSuspected(peer);
    }

    /**
     * Takes bulk data from a peer as the response to any probe, since the real response waits behind that data. The peer's own probes wait
     * there too, so they are answered in advance.
     */
    public void receiving(PkiId peer) {
        if (running && ring.contains(peer)) {
            spoke(peer);
            prober.answered(Prober.ANY_PROBE, peer, true);
            messenger.answer(peer, Prober.ANY_PROBE, true);
        }
    }

    public OptionalLong progressAt(PkiId peer) {
        Long reported = progressReports.get(peer);
        return reported == null ? OptionalLong.empty() : OptionalLong.of(reported);
    }

    public Optional<Duration> roundTripTo(PkiId peer) {
        return prober.roundTripTo(peer);
    }

    private void spoke(PkiId peer) {
        prober.met(peer);
        brokenLinks.end(peer);
        heard(peer);
    }

    /** Takes an extension message about liveness. */
    public void receive(Extension message, ReceivedMessage source) {
        PkiId sender = source.sender().pkiId();
        if (!running) {
            return;
        }
        if (ring.contains(sender)) {
            if (!message.hasProbeAnswer()) {
                prober.heard(sender);
            }
            spoke(sender);
        } else {
            correct(sender);
        }
        switch (message.getContentCase()) {
            case PROBE -> {
                long micros = Integer.toUnsignedLong(message.getProbe().getRoundTripMicros());
                prober.measured(sender, Duration.of(micros, ChronoUnit.MICROS));
                intake.take(message.getProbe().getStatementsList(), source);
                messenger.answer(sender, message.getProbe().getNumber(), true);
            }
            case PROBE_ANSWER -> {
                ProbeAnswer answer = message.getProbeAnswer();
                if (answer.getNumber() == Prober.ANY_PROBE && ring.contains(sender)) {
                    progressReports.put(sender, scheduler.nanoTime());
                }
                prober.answered(answer.getNumber(), sender, answer.getAlive());
                brokenLinks.answered(answer.getNumber(), sender, answer.getAlive());
                helper.answered(answer.getNumber(), sender);
                intake.take(answer.getStatementsList(), source);
            }
            case PROBE_REQUEST -> {
                ProbeRequest request = message.getProbeRequest();
                if (!request.getTarget().isEmpty() && ring.contains(new PkiId(request.getTarget()))) {
                    PkiId target = new PkiId(request.getTarget());
                    helper.probe(target, sender, request.getNumber(), brokenLinks.isInquiring(target));
                }
            }
            case RUMOURS -> intake.take(message.getRumours().getStatementsList(), source);
            default -> ports.reject(source, "unexpected-extension", message.getContentCase() + " is never sent alone");
        }
    }
}
