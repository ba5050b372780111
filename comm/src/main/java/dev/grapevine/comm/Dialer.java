package dev.grapevine.comm;

import dev.grapevine.base.BoundedMap;
import dev.grapevine.base.settings.ConnectionKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.time.Call;
import dev.grapevine.crypto.IdentityStore;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Verdict;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reaches peers: connect, ping, stream, handshake, and whether the one who answers may be there. */
final class Dialer {
    /** The handshake's time-out for an endpoint grows to this multiple at most. */
    static final int MOST_PATIENCE = 4;

    private final Transport transport;
    private final SettingValues config;
    private final Handshake.Terms terms;
    private final IdentityStore identities;
    /**
     * The multiple of the time-out for each endpoint whose last handshake took too long. With a fixed time-out, an overloaded peer would be
     * given one handshake after the other and finish none.
     */
    private final Map<String, Integer> patience = BoundedMap.ofLastPut(CommLimits.DIALS);

    Dialer(Transport transport, SettingValues config, Handshake.Terms terms) {
        this.transport = transport;
        this.config = config;
        this.terms = terms;
        this.identities = terms.identities();
    }

    void ping(RemotePeer peer, Consumer<Verdict<Boolean>> done) {
        ask(
                answer -> transport.ping(
                        peer.endpoint(),
                        config.get(ConnectionKeys.DIAL_TIMEOUT),
                        config.get(ConnectionKeys.CONN_TIMEOUT),
                        answer),
                done);
    }

    private <T> void ask(Consumer<Consumer<Verdict<T>>> question, Consumer<Verdict<T>> done) {
        Call.<Verdict<T>>make(
                terms.scheduler()::execute,
                answer -> question.accept(verdict -> answer.accept(verdict, null)),
                (verdict, failure) -> done.accept(
                        verdict == null ? Verdict.rejected("transport-failed", String.valueOf(failure)) : verdict));
    }

    /** Up to a finished handshake; whoever is given a stream must take it over or end it. */
    void connect(RemotePeer peer, boolean probe, Consumer<Verdict<AuthenticatedStream>> done) {
        this.<FrameStream>ask(
                answer -> transport.dial(
                        peer.endpoint(),
                        config.get(ConnectionKeys.DIAL_TIMEOUT),
                        config.get(ConnectionKeys.CONN_TIMEOUT),
                        answer),
                stream -> {
                    if (stream.isAccepted()) {
                        shakeHands(peer.endpoint(), stream.value(), probe, done);
                    } else {
                        done.accept(Verdict.rejected(stream.rejection()));
                    }
                });
    }

    private void shakeHands(
            String endpoint, FrameStream stream, boolean probe, Consumer<Verdict<AuthenticatedStream>> done) {
        int multiple = patience.getOrDefault(endpoint, 1);
        Duration timeout = config.get(ConnectionKeys.CONN_TIMEOUT).multipliedBy(multiple);
        Handshake.begin(terms, new GuardedStream(stream, terms.scheduler()), probe, timeout, proven -> {
            if (!proven.isAccepted() && proven.rejection().reason().equals(Handshake.TIMED_OUT)) {
                patience.put(endpoint, Math.min(MOST_PATIENCE, 2 * multiple));
            } else if (proven.isAccepted() && !probe) {
                patience.remove(endpoint);
            }
            done.accept(proven.then(Dialer::noProbe));
        });
    }

    private static Verdict<AuthenticatedStream> noProbe(AuthenticatedStream proven) {
        if (proven.probe()) {
            proven.stream().abort("a responder must not probe");
            return Verdict.rejected("responder-probes", "the dialled peer sent a probe handshake");
        }
        return Verdict.accepted(proven);
    }

    /** Whether the peer that answered is the one that was asked for, and no other. */
    static Verdict<ConnectionInfo> exactly(RemotePeer peer, ConnectionInfo found) {
        return peer.pkiId() == null || peer.pkiId().equals(found.pkiId())
                ? Verdict.accepted(found)
                : Verdict.rejected("unexpected-peer", "expected " + peer + ", found " + found);
    }

    /**
     * Whether the peer that answered may stand at this endpoint: the one expected there, or another of the same
     * organisation, whose certificate was renewed (fabric-protocol.md 4.5). Refusing the latter isolates peers.
     */
    Verdict<ConnectionInfo> expect(@Nullable PkiId expected, ConnectionInfo actual) {
        if (expected == null || expected.equals(actual.pkiId())) {
            return Verdict.accepted(actual);
        }
        Optional<MspId> before = identities.organisationOf(expected);
        if (before.isPresent() && before.get().equals(actual.mspId())) {
            return Verdict.accepted(actual);
        }
        return Verdict.rejected(
                "unexpected-peer", "expected " + expected + ", found " + actual.pkiId() + " of " + actual.mspId());
    }
}
