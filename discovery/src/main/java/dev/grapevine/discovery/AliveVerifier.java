package dev.grapevine.discovery;

import com.google.protobuf.ByteString;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.proto.PayloadVerifier;
import dev.grapevine.proto.PkiId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the signatures of alive messages on the workers. While it does, the message they came in counts against its link's
 * budget, and only so many are checked at a time.
 */
final class AliveVerifier {
    /** Alive messages being checked at most; what comes beyond is dropped, for the next heartbeat says it again. */
    static final int MAX_IN_FLIGHT = 10_000;

    /** Longer than a few rounds of digests, each of which shows us a stranger again. */
    private static final Duration STRANGERS = Duration.ofSeconds(15);

    private final Logger log = LoggerFactory.getLogger(AliveVerifier.class);
    private final NodePorts ports;
    private final Predicate<PkiId> suspected;
    private final Set<ByteString> beingChecked = new HashSet<>();
    private final Screening screening = new Screening();
    private int screened;
    /** Monotonic time of the last message that was dropped because no identity is held; null before the first. */
    private @Nullable Long lastStranger;

    /** @param suspected whose time is running out */
    AliveVerifier(NodePorts ports, Predicate<PkiId> suspected) {
        this.ports = ports;
        this.suspected = suspected;
    }

    /** One alive message and the verifier of its signature. */
    private record Check(Alive alive, PayloadVerifier verifier, boolean isOfStranger) {}

    private enum Outcome {
        GENUINE,
        FORGED,
        /** The stranger has expired, or is valid in none of this peer's channels. Its forwarder may have other channels, or other configurations. */
        UNTRUSTED
    }

    /** Runs on a worker. */
    private Outcome judge(Check check, Instant now) {
        Alive alive = check.alive();
        if (check.isOfStranger() && !isTrusted(alive.identity(), now)) {
            return Outcome.UNTRUSTED;
        }
        return alive.message().verify(check.verifier()) ? Outcome.GENUINE : Outcome.FORGED;
    }

    private boolean isTrusted(ByteString identity, Instant now) {
        return ports.crypto()
                .validate(identity)
                .accepted()
                .filter(valid -> !valid.notAfter().isBefore(now))
                .isPresent();
    }

    /**
     * Checks messages that came in one message of a peer; those of suspects, which may clear them, before everything that waits for the
     * workers, unless others came with them.
     *
     * @param done told once, on the loop, which of them are genuine; the others have been reported
     */
    void verify(List<Alive> messages, ReceivedMessage source, Consumer<List<Alive>> done) {
        PkiId sender = source.sender().pkiId();
        Instant now = ports.scheduler().wallTime();
        List<Check> checks = checks(messages, sender, now);
        if (checks.isEmpty() || beingChecked.size() + checks.size() > MAX_IN_FLIGHT) {
            if (!checks.isEmpty()) {
                ports.reject(
                        sender,
                        "verification-overload",
                        "more than " + MAX_IN_FLIGHT + " alive messages are waiting for verification");
            }
            done.accept(List.of());
            return;
        }
        List<ByteString> wires =
                checks.stream().map(check -> check.alive().message().wire()).toList();
        beingChecked.addAll(wires);
        Runnable release = source.hold();
        boolean defence =
                checks.stream().allMatch(check -> suspected.test(check.alive().pkiId()));
        ports.workers()
                .submit(
                        defence,
                        () -> checks.stream().map(check -> judge(check, now)).toList(),
                        (outcomes, failure) -> {
                            wires.forEach(beingChecked::remove);
                            release.run();
                            if (outcomes == null) {
                                log.warn("Could not verify alive messages: sender={}", sender, failure);
                                done.accept(List.of());
                            } else {
                                List<Alive> genuine = genuine(checks, outcomes, sender);
                                screened++;
                                screening.screen(genuine, () -> {
                                    screened--;
                                    done.accept(genuine);
                                });
                            }
                        });
    }

    Screening screening() {
        return screening;
    }

    boolean isBusy() {
        return !beingChecked.isEmpty() || screened > 0;
    }

    /** Several peers answer a newcomer with the same members at almost the same time: one check is enough for all. */
    boolean isBeingChecked(Alive alive) {
        return beingChecked.contains(alive.message().wire());
    }

    private List<Check> checks(List<Alive> messages, PkiId sender, Instant now) {
        List<Check> checks = new ArrayList<>();
        for (Alive alive : messages) {
            checkOf(alive, now).ifPresentOrElse(checks::add, () -> dropUnknown(alive, sender));
        }
        return checks;
    }

    /** The identity of a stranger is validated on the worker too, together with the signature. */
    private Optional<Check> checkOf(Alive alive, Instant now) {
        ByteString identity = alive.identity();
        PayloadVerifier carried = (signature, payload) -> ports.crypto().verify(identity, signature, payload);
        return ports.identities()
                .verifierOf(alive.pkiId(), now)
                .map(held -> new Check(alive, held, false))
                .or(() -> identity.isEmpty() ? Optional.empty() : Optional.of(new Check(alive, carried, true)));
    }

    private List<Alive> genuine(List<Check> checks, List<Outcome> outcomes, PkiId sender) {
        List<Alive> genuine = new ArrayList<>();
        for (int i = 0; i < checks.size(); i++) {
            Alive alive = checks.get(i).alive();
            if (outcomes.get(i) == Outcome.UNTRUSTED) {
                ports.drop("alive-of-untrusted-identity");
            } else if (outcomes.get(i) == Outcome.FORGED) {
                ports.reject(
                        sender,
                        "bad-alive-signature",
                        "the alive message of " + alive.pkiId() + " failed verification");
            } else if (isIdentityHeld(alive, sender)) {
                genuine.add(alive);
            }
        }
        return genuine;
    }

    /** Only now is a stranger's identity kept, so that nobody can fill the store with others' certificates. */
    private boolean isIdentityHeld(Alive alive, PkiId sender) {
        Instant now = ports.scheduler().wallTime();
        if (ports.identities().get(alive.pkiId(), now).isPresent()) {
            return true;
        }
        if (alive.identity().isEmpty()) {
            dropUnknown(alive, sender);
            return false;
        }
        var verdict = ports.identities().put(alive.pkiId(), alive.identity(), now);
        if (!verdict.isAccepted()) {
            ports.reject(sender, verdict.rejection());
        }
        return verdict.isAccepted();
    }

    /** The identity may be on its way still, or have just gone: whoever passed the message on is not to blame. */
    private void dropUnknown(Alive alive, PkiId sender) {
        lastStranger = ports.scheduler().nanoTime();
        ports.drop("alive-of-unknown-identity");
        log.debug("Dropped an alive message whose identity is unknown: peer={} sender={}", alive.pkiId(), sender);
    }

    /** Whether that has happened within the time in which it would happen again. */
    boolean hasStrangers() {
        return lastStranger != null && ports.scheduler().nanoTime() - lastStranger < STRANGERS.toNanos();
    }
}
