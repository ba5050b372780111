package dev.grapevine.discovery;

import dev.grapevine.base.Printable;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Backoff;
import dev.grapevine.comm.ConnectionInfo;
import dev.grapevine.comm.RemotePeer;
import dev.grapevine.comm.Transport;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.Verdict;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Getting to know the peer at one bootstrap or anchor endpoint: a deep probe tells who is there, then a membership request
 * is sent until somebody answers it. Who cannot be reached is never given up: where all others are unknown, this is the only way
 * into the network, however late it opens. The deep probe is repeated after every third request.
 *
 * <p>After a configuration block, a peer redials only the anchor peers that are new or not alive.
 */
final class ConnectAttempt {
    /** How long a membership request waits for its response. */
    private static final Duration ANSWER = Duration.ofSeconds(5);

    /** Longer than any probe takes that ends. */
    private static final Duration PROBE = Duration.ofMinutes(1);

    /** Peers that start together get this time to open their ports. */
    private static final Duration GRACE = Duration.ofSeconds(8);

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    /** A node whose known members are all dead dials its own organisation this often, because a returning peer may have forgotten it. */
    private static final Duration PAUSE_WHEN_DESERTED = Duration.ofSeconds(3);

    private static final int REQUESTS_PER_PROBE = 3;

    private static final String WRONG_ORGANISATION = "wrong-organisation";
    private static final Set<String> VACANT =
            Set.of(Transport.REFUSED, WRONG_ORGANISATION, Rejection.UNKNOWN_ORGANISATION);

    private final Logger log = LoggerFactory.getLogger(ConnectAttempt.class);
    private final String endpoint;
    private final BooleanSupplier admitsForeigners;
    private final int maxAttempts;
    private final Backoff backoff;
    private final NodePorts ports;
    private final OwnAlive own;
    private final MembershipRequests requests;
    private final Consumer<Optional<PkiId>> ended;
    private int attempts;
    private long nonce;
    private boolean over;
    private boolean strange;
    private final long began;
    private @Nullable String failure;
    private @Nullable PkiId identity;
    private final Alarm alarm;

    /** The step that waits for the end of a backoff. */
    private @Nullable Runnable delayed;

    /**
     * @param admitsForeigners whether the peer there may be of another organisation, which a new configuration can change
     * @param ended told once which peer has responded, unless the attempt was stopped
     */
    ConnectAttempt(
            String endpoint,
            BooleanSupplier admitsForeigners,
            DiscoveryConfig config,
            NodePorts ports,
            OwnAlive own,
            MembershipRequests requests,
            Consumer<Optional<PkiId>> ended) {
        this.endpoint = endpoint;
        this.admitsForeigners = admitsForeigners;
        this.maxAttempts = config.get(MembershipKeys.MAX_CONNECTION_ATTEMPTS);
        this.backoff = Backoff.doubling(FIRST_PAUSE, config.get(MembershipKeys.RECONNECT_INTERVAL))
                .withJitter(0.5);
        this.ports = ports;
        this.alarm = new Alarm(ports.scheduler());
        this.own = own;
        this.requests = requests;
        this.ended = ended;
        this.began = ports.scheduler().nanoTime();
    }

    void probe() {
        attempts++;
        alarm.set(PROBE, this::probe);
        ports.comm().handshake(new RemotePeer(endpoint, null), found -> {
            if (!over) {
                probed(found.then(this::judge));
            }
        });
    }

    private Verdict<ConnectionInfo> judge(ConnectionInfo found) {
        MspId required = ports.self().mspId();
        return admitsForeigners.getAsBoolean() || required.equals(found.mspId())
                ? Verdict.accepted(found)
                : Verdict.rejected(
                        WRONG_ORGANISATION,
                        "the peer there belongs to " + found.mspId() + ", but must belong to " + required);
    }

    private void probed(Verdict<ConnectionInfo> found) {
        failure = found.isAccepted() ? null : found.rejection().reason();
        identity = found.isAccepted() ? found.value().pkiId() : null;
        if (!found.isAccepted()) {
            if (found.rejection().reason().equals(Rejection.UNKNOWN_ORGANISATION)) {
                sharesNoChannel();
            } else if (attempts <= maxAttempts) {
                log.warn(
                        "Cannot connect to a bootstrap or anchor peer: endpoint={} attempt={} reason={}",
                        endpoint,
                        attempts,
                        found.rejection());
            }
            again(this::probe);
        } else if (found.value().pkiId().equals(own.pkiId())) {
            log.info("Skipping a bootstrap or anchor peer that is this peer itself: {}", endpoint);
            end();
        } else {
            attempts = 0;
            ask(found.value());
        }
    }

    /** So it begins wherever another organisation joins a channel after ours. */
    private void sharesNoChannel() {
        if (!strange) {
            strange = true;
            log.info("A bootstrap or anchor peer shares no channel with this peer yet; retrying: {}", endpoint);
        }
    }

    private void ask(ConnectionInfo found) {
        nonce = ports.scheduler().random().nextLong();
        boolean sameOrganisation = found.mspId().equals(ports.self().mspId());
        // If the request cannot be signed, the alarm of the probe starts the next attempt.
        requests.request(nonce, sameOrganisation).then(request -> {
            if (!over) {
                send(request, new RemotePeer(endpoint, found.pkiId()));
            }
        });
    }

    private void send(SignedGossipMessage request, RemotePeer peer) {
        attempts++;
        alarm.set(ANSWER, () -> sendAgain(request, peer));
        ports.comm().send(request, peer);
    }

    private void sendAgain(SignedGossipMessage request, RemotePeer peer) {
        failure = "it does not respond to membership requests";
        if (attempts >= maxAttempts) {
            log.warn(
                    "Giving up on membership requests to a bootstrap or anchor peer: endpoint={}" + " unanswered={}",
                    endpoint,
                    attempts);
            identity = null;
            end();
        } else if (attempts % REQUESTS_PER_PROBE == 0) {
            again(() -> probeAgain(request, peer));
        } else {
            again(() -> send(request, peer));
        }
    }

    /** The peer may have gone, been revoked or changed its identity since its probe. */
    private void probeAgain(SignedGossipMessage request, RemotePeer peer) {
        alarm.set(PROBE, this::probe);
        ports.comm().handshake(new RemotePeer(endpoint, null), found -> {
            if (over) {
                return;
            }
            if (found.isAccepted() && found.value().pkiId().equals(peer.pkiId())) {
                send(request, peer);
            } else {
                probed(found.then(this::judge));
            }
        });
    }

    private void again(Runnable next) {
        delayed = () -> {
            delayed = null;
            next.run();
        };
        alarm.set(backoff.after(Math.max(1, attempts), ports.scheduler().random()), delayed);
        if (!admitsForeigners.getAsBoolean()
                && identity == null
                && ports.membership().alive().isEmpty()
                && !ports.membership().dead().isEmpty()) {
            alarm.setAtLatest(PAUSE_WHEN_DESERTED, delayed);
        }
    }

    /** Whether the endpoint has shown that none of our peers runs there: its port is closed, or it belongs to others. */
    boolean isVacant() {
        return failure != null && VACANT.contains(failure);
    }

    /** Names the endpoint with its last failure, once the first seconds have passed. */
    Optional<String> lastingFailure() {
        return Optional.ofNullable(failure)
                .filter(why -> ports.scheduler().nanoTime() - began >= GRACE.toNanos())
                .map(why -> Printable.of(endpoint + " (" + why + ")"));
    }

    /** Cuts a running backoff down to the shortest one. */
    void endBackoff() {
        if (delayed != null) {
            alarm.setAtLatest(FIRST_PAUSE, delayed);
        }
    }

    /** A membership response has come, from whomever; done if it answers our request. */
    void answered(long responseNonce) {
        if (nonce != 0 && responseNonce == nonce) {
            log.info("Connected to a bootstrap or anchor peer: {}", endpoint);
            end();
        }
    }

    private void end() {
        stop();
        ended.accept(Optional.ofNullable(identity));
    }

    void stop() {
        over = true;
        alarm.cancel();
    }
}
