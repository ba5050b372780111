package dev.grapevine.discovery;

import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects to bootstrap and anchor peers, once for each endpoint at a time, and knows which endpoints these are. */
public final class Connector implements MembershipListener {
    private static final Logger LOG = LoggerFactory.getLogger(Connector.class);
    /** Endpoints being connected to at a time at most. */
    private static final int MAX_AT_A_TIME = 1_000;

    private static final int MOST_NAMED = 5;

    private final DiscoveryConfig config;
    private final NodePorts ports;
    private final OwnAlive own;
    private final MembershipRequests requests;
    private final Map<String, ConnectAttempt> attempts = new LinkedHashMap<>();
    private final Map<ChannelId, List<AnchorPeer>> anchors = new TreeMap<>();

    /** The peer that has last responded at each bootstrap or anchor endpoint. It may announce another endpoint. */
    private final Map<String, PkiId> reached = new HashMap<>();

    private List<String> further = List.of();
    private List<String> unresolved = List.of();
    private boolean hasMetSomebody;
    private boolean stopped;

    Connector(DiscoveryConfig config, NodePorts ports, OwnAlive own, MembershipRequests requests) {
        this.config = config;
        this.ports = ports;
        this.own = own;
        this.requests = requests;
    }

    /** Connects to every bootstrap peer; they must be of our own organisation. */
    void connectToBootstrap() {
        config.get(MembershipKeys.BOOTSTRAP).forEach(this::dial);
    }

    /** Connects to further peers of our own organisation, and gives up those that were named before. */
    public void connect(List<String> endpoints) {
        further = List.copyOf(endpoints);
        giveUpWhatIsNoLandmark();
        further.forEach(this::dial);
    }

    /** Replaces the names of the seeds whose addresses are not known. They count as {@linkplain Dialling#unreached unreached}. */
    public void expectSeeds(List<String> names) {
        unresolved = List.copyOf(names);
    }

    /**
     * Returns the seeds at which a peer may be running that has not responded. A closed port rules that out, but only for
     * a node that has met another or is a seed itself, because all its seeds may be wrong.
     */
    List<String> silentSeeds() {
        List<String> seeds = Stream.concat(config.get(MembershipKeys.BOOTSTRAP).stream(), further.stream())
                .toList();
        boolean isInside =
                hasMetSomebody || seeds.stream().anyMatch(seed -> isOurselves(seed) || reached.containsKey(seed));
        Stream<String> silent = seeds.stream().filter(seed -> {
            ConnectAttempt attempt = attempts.get(seed);
            return attempt != null && !reached.containsKey(seed) && !(isInside && attempt.isVacant());
        });
        return Stream.concat(unresolved.stream(), silent).toList();
    }

    /** Replaces the anchors of a channel, and connects to the new and the lost ones. One of another organisation may turn out to be of any. */
    public void connectToAnchors(ChannelId channel, List<AnchorPeer> peers) {
        List<AnchorPeer> usable = peers.stream().filter(AnchorPeer::isUsable).toList();
        List<AnchorPeer> before = Objects.requireNonNullElse(anchors.put(channel, usable), List.of());
        giveUpWhatIsNoLandmark();

        for (AnchorPeer peer : usable) {
            if (isOurselves(peer.endpoint())) {
                LOG.info("Anchor peer for channel {} with same endpoint, skipping connecting to myself", channel);
            } else if (mayDial(peer) && (!before.contains(peer) || !isConnected(peer))) {
                Optional.ofNullable(attempts.get(peer.endpoint()))
                        .filter(running -> !before.contains(peer))
                        .ifPresent(ConnectAttempt::endBackoff);
                dial(peer.endpoint());
            }
        }
    }

    private boolean isConnected(AnchorPeer anchor) {
        PkiId peer = reached.get(anchor.endpoint());
        return peer != null && ports.membership().isAlive(peer);
    }

    private boolean isOurs(AnchorPeer anchor) {
        return anchor.organisation().equals(ports.self().mspId());
    }

    private boolean mayDial(AnchorPeer anchor) {
        return isOurs(anchor) || own.member().hasExternalEndpoint();
    }

    /** Whether a peer of another organisation may respond at an endpoint, whichever other lists name that endpoint too. */
    private boolean admitsForeigners(String endpoint) {
        return anchorsAt(endpoint).anyMatch(anchor -> !isOurs(anchor) && mayDial(anchor));
    }

    /** Dials a bootstrap or anchor peer that has left the membership table. It may return without knowing anybody. */
    void purged(NetworkMember member) {
        for (String endpoint : List.of(member.endpoint(), member.internalEndpoint())) {
            if (isSeed(endpoint) || anchorsAt(endpoint).anyMatch(this::mayDial)) {
                dial(endpoint);
            }
        }
    }

    /** The anchors of a channel that was left may be forgotten like anybody else. */
    public void removeAnchors(ChannelId channel) {
        anchors.remove(channel);
        giveUpWhatIsNoLandmark();
    }

    /** An anchor that a configuration has removed, because it moved or was never there, is not dialled for ever. */
    private void giveUpWhatIsNoLandmark() {
        reached.keySet().removeIf(endpoint -> !isLandmark(endpoint));
        for (String endpoint : List.copyOf(attempts.keySet())) {
            if (!isLandmark(endpoint)) {
                Objects.requireNonNull(attempts.remove(endpoint)).stop();
            }
        }
    }

    private void dial(String endpoint) {
        if (stopped || isOurselves(endpoint) || attempts.containsKey(endpoint) || attempts.size() >= MAX_AT_A_TIME) {
            return;
        }
        ConnectAttempt attempt =
                new ConnectAttempt(endpoint, () -> admitsForeigners(endpoint), config, ports, own, requests, peer -> {
                    attempts.remove(endpoint);
                    reached.compute(endpoint, (same, earlier) -> peer.orElse(null));
                });
        attempts.put(endpoint, attempt);
        ports.scheduler().attempt(attempt::probe);
    }

    private boolean isOurselves(String endpoint) {
        int port = Endpoint.parse(config.get(MembershipKeys.ENDPOINT)).value().port();
        return endpoint.equals("127.0.0.1:" + port)
                || endpoint.equals("localhost:" + port)
                || endpoint.equals(config.get(MembershipKeys.ENDPOINT))
                || endpoint.equals(own.member().endpoint());
    }

    /** A member is a sign of life of its own endpoints. The first member shows that this node's network works, which concerns all endpoints. */
    @Override
    public void joined(NetworkMember member) {
        hasMetSomebody = true;
        attempts.forEach((endpoint, attempt) -> {
            if (endpoint.equals(member.endpoint())
                    || endpoint.equals(member.internalEndpoint())
                    || ports.membership().alive().size() == 1) {
                attempt.endBackoff();
            }
        });
    }

    /** A node that knows a live member does not need its bootstrap peers, so it has no finding. */
    Optional<HealthFinding> finding() {
        if (!ports.membership().alive().isEmpty()) {
            return Optional.empty();
        }
        return attempts.entrySet().stream()
                .filter(attempt -> isSeed(attempt.getKey()))
                .flatMap(attempt -> attempt.getValue().lastingFailure().stream())
                .limit(MOST_NAMED)
                .reduce((one, other) -> one + "; " + other)
                .map(failures -> Problem.BOOTSTRAP_UNREACHABLE.of(
                        "peer", "is alone, and reaches no bootstrap peer: " + failures));
    }

    /** A membership response with this nonce has come. */
    void answered(long nonce) {
        List.copyOf(attempts.values()).forEach(attempt -> attempt.answered(nonce));
    }

    /** Whether a peer is at a bootstrap or anchor endpoint: the way back into the network after a long time alone. */
    boolean isLandmark(NetworkMember member) {
        return isLandmark(member.endpoint()) || isLandmark(member.internalEndpoint());
    }

    private boolean isLandmark(String endpoint) {
        return isSeed(endpoint) || anchorsAt(endpoint).findAny().isPresent();
    }

    private boolean isSeed(String endpoint) {
        return config.get(MembershipKeys.BOOTSTRAP).contains(endpoint) || further.contains(endpoint);
    }

    private Stream<AnchorPeer> anchorsAt(String endpoint) {
        return anchors.values().stream()
                .flatMap(List::stream)
                .filter(anchor -> anchor.endpoint().equals(endpoint));
    }

    void stop() {
        stopped = true;
        new ArrayList<>(attempts.values()).forEach(ConnectAttempt::stop);
        attempts.clear();
    }
}
