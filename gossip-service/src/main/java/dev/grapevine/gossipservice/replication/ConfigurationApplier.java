package dev.grapevine.gossipservice.replication;

import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import dev.grapevine.state.ConfigurationGate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies a configuration block of one channel between block n and n+1, in this order: MSPs and policies, TLS trust, gossip
 * (organisations, anchors, orderers), and last the identities we hold are judged again. Fabric judges them before the MSPs are
 * replaced, so that a revocation there takes effect one configuration block late.
 */
final class ConfigurationApplier implements ConfigurationGate {
    private static final Logger log = LoggerFactory.getLogger(ConfigurationApplier.class);

    /** Before a configuration is read again that could not be, through no fault of its own. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final PeerNode peer;
    private final List<Consumer<ChannelSettings>> steps = new ArrayList<>();
    private final Alarm again;
    private ChannelSettings inForce;

    /** Starts with a configuration whose MSPs and policies are in force already. */
    ConfigurationApplier(PeerNode peer, ChannelSettings opened) {
        this.peer = peer;
        this.inForce = opened;
        this.again = new Alarm(peer.ports().member().scheduler());
        steps.add(ConfigurationApplier::logOrganisations);
    }

    /** Adds what gossip does with a new configuration, after trust has changed and before identities are judged again. */
    void onApplied(Consumer<ChannelSettings> step) {
        steps.add(step);
    }

    ChannelSettings settings() {
        return inForce;
    }

    @Override
    public long inForce() {
        return inForce.block();
    }

    @Override
    public void apply(VerifiedBlock config, Consumer<Optional<Rejection>> done) {
        peer.ports()
                .member()
                .workers()
                .submit(
                        () -> peer.ports().trust().succeed(config),
                        (verdict, failure) -> judge(config, verdict, failure, done));
    }

    private void judge(
            VerifiedBlock config,
            @Nullable Verdict<ChannelSettings> verdict,
            @Nullable Throwable failure,
            Consumer<Optional<Rejection>> done) {
        if (verdict == null) {
            log.error("Cannot read a configuration block; retrying: block={}", config, failure);
            again.set(PAUSE, () -> apply(config, done));
        } else if (!verdict.isAccepted()) {
            done.accept(Optional.of(verdict.rejection()));
        } else {
            takeEffect(verdict.value());
            done.accept(Optional.empty());
        }
    }

    /** Everything that follows new MSPs and policies. */
    void takeEffect(ChannelSettings settings) {
        ChannelSettings previous = inForce;
        inForce = settings;
        Scheduler scheduler = peer.ports().member().scheduler();
        // The ordering service has decided: a step that fails for an odd value keeps neither the others nor the channel
        // back.
        scheduler.attempt(() -> peer.tlsRoots().put(settings.channel(), settings.tlsRoots()));
        steps.forEach(step -> scheduler.attempt(() -> step.accept(settings)));
        scheduler.attempt(peer::revalidateIdentities);
        log.info(
                "Applied channel configuration: sequence={} channel={} organisations={} orderers={}",
                settings.sequence(),
                settings.channel(),
                settings.organisations().keySet(),
                settings.orderers());
        logAbsence(previous, settings);
    }

    /** The words are Fabric's, because deployment tools wait for them. */
    private static void logOrganisations(ChannelSettings settings) {
        log.info(
                "Joining gossip network of channel {} with {} organizations",
                settings.channel(),
                settings.organisations().size());
        settings.organisations().forEach((organisation, anchors) -> {
            if (!anchors.isEmpty()) {
                log.info(
                        "Learning about the configured anchor peers of {} for channel {}: {}",
                        organisation,
                        settings.channel(),
                        anchors.stream()
                                .map(anchor -> "{" + anchor.host() + " " + anchor.port() + "}")
                                .toList());
            }
        });
    }

    /** A peer of a newly added organisation applies all older configurations, so only a removal is an error. */
    private void logAbsence(ChannelSettings previous, ChannelSettings settings) {
        MspId own = peer.ports().member().self().mspId();
        if (settings.organisations().containsKey(own)) {
            return;
        }
        if (previous.organisations().containsKey(own)) {
            log.error(
                    "This peer's organisation is not in the channel, so no peer there will gossip with it:"
                            + " organisation={} channel={}",
                    own,
                    settings.channel());
        } else if (previous.block() == settings.block()) {
            log.warn(
                    "This peer's organisation is not in the channel as of its newest configuration block, which is"
                            + " normal until a newly added organisation has caught up: organisation={} channel={} block={}",
                    own,
                    settings.channel(),
                    settings.block());
        }
    }
}
