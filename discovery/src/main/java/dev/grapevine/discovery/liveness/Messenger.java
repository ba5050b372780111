package dev.grapevine.discovery.liveness;

import com.google.common.primitives.Ints;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.extension.Extension;
import dev.grapevine.proto.extension.Probe;
import dev.grapevine.proto.extension.ProbeAnswer;
import dev.grapevine.proto.extension.ProbeRequest;
import dev.grapevine.proto.extension.Rumours;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Writes the messages of probes, each with the rumours its receiver should hear. */
record Messenger(LivenessPorts ports, RumourMill rumours, Suspicions suspicions) {

    boolean isLinked(PkiId peer) {
        return ports.isLinked(peer);
    }

    void ping(PkiId peer, Consumer<Boolean> answered) {
        ports.ping(peer, answered);
    }

    void probe(PkiId target, long number) {
        probe(target, number, Duration.ZERO);
    }

    /** Asks for a sign of life. A suspected target learns of the suspicion first, so that it can refute (Lifeguard). */
    void probe(PkiId target, long number, Duration roundTrip) {
        Probe.Builder probe = Probe.newBuilder()
                .setNumber(number)
                .setRoundTripMicros(Ints.saturatedCast(TimeUnit.MICROSECONDS.convert(roundTrip)));
        suspicions
                .against(target)
                .ifPresent(
                        accusation -> probe.addStatements(accusation.statement().wire()));
        probe.addAllStatements(rumours.forPeer(target));
        ports.send(target, Extension.newBuilder().setProbe(probe).build());
    }

    void answer(PkiId peer, long number, boolean alive) {
        ProbeAnswer.Builder answer =
                ProbeAnswer.newBuilder().setNumber(number).setAlive(alive).addAllStatements(rumours.forPeer(peer));
        ports.send(peer, Extension.newBuilder().setProbeAnswer(answer).build());
    }

    void say(PkiId peer, Rumour rumour) {
        Rumours.Builder message =
                Rumours.newBuilder().addStatements(rumour.statement().wire());
        ports.send(peer, Extension.newBuilder().setRumours(message).build());
    }

    void askToProbe(PkiId helper, long number, PkiId target) {
        ProbeRequest.Builder request =
                ProbeRequest.newBuilder().setNumber(number).setTarget(target.bytes());
        ports.send(helper, Extension.newBuilder().setProbeRequest(request).build());
    }
}
