package dev.grapevine.peer.setup;

import dev.grapevine.base.settings.ServiceKeys;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.gossipservice.health.FirstCatchUp;
import dev.grapevine.gossipservice.replication.PeerNode;
import dev.grapevine.migration.takeover.Takeover;
import dev.grapevine.peer.config.LoadedOptions;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.services.ChannelAdministration;
import dev.grapevine.services.ServedChannels;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/** Carries out the keys below {@code peer.setup} in a running peer. It holds back only a peer that has never been ready. */
public final class PeerSetup {
    private final SetupMarks marks;
    private final FirstCatchUps catchUps;
    private final ChannelSetup channels;
    private final ChaincodeSetup chaincodes;
    private final Remaining remaining;
    private final Executor control;
    private final boolean isConfigured;
    private volatile boolean isNewPeer;

    /** The steps that are still to be done. A peer that restarts with new certificates repeats no other step. */
    public record Remaining(boolean channels, boolean chaincodes) {
        public static final Remaining ALL = new Remaining(true, true);
    }

    public PeerSetup(
            LoadedOptions options,
            Remaining remaining,
            ServedChannels open,
            Takeover takeover,
            ChannelAdministration joining,
            ChaincodeSetup chaincodes,
            Executor control) {
        this.marks = new SetupMarks(takeover.folder());
        this.catchUps = new FirstCatchUps(marks, open);
        this.channels = new ChannelSetup(options, open, takeover, joining, catchUps);
        this.chaincodes = chaincodes;
        this.remaining = remaining;
        this.control = control;
        this.isConfigured = options.get(ServiceKeys.SETUP_BACKUP).isPresent()
                || Stream.of(ServiceKeys.SETUP_CHANNELS, ServiceKeys.SETUP_SNAPSHOTS, ServiceKeys.SETUP_CHAINCODES)
                        .anyMatch(key -> !options.get(key).isEmpty());
    }

    /**
     * Joins the channels. It blocks.
     *
     * @param stored the channels that the peer has already. One without a mark shows that it has served, also as a Go peer or an earlier release
     */
    public void open(List<ChannelId> stored) throws IOException {
        catchUps.resume(stored);
        stored.forEach(channel -> marks.unjoined(channel).clear());
        isNewPeer = marks.newPeer().isSet() || (isConfigured && stored.stream().allMatch(catchUps::contains));
        if (isNewPeer) {
            marks.newPeer().setOrWarn();
        }
        if (remaining.channels()) {
            channels.joinAll();
        }
    }

    /** Installs the packages, watches the new channels and retries what has failed, until the loop ends. */
    public void begin(PeerNode node, Scheduler loop) {
        loop.every(FirstCatchUp.INTERVAL, () -> catchUps.look(node, control));
        channels.retryLater(loop, control);
        chaincodes.begin();
    }

    /** Begins no further installation. */
    public void stop() {
        chaincodes.stop();
    }

    public Remaining remaining() {
        return new Remaining(
                !channels.findings().isEmpty(), !chaincodes.findings().isEmpty());
    }

    public boolean isInFirstCatchUp(ChannelId channel) {
        return catchUps.contains(channel);
    }

    /** Notes that the peer is ready. On the loop. */
    public void served() {
        if (isNewPeer) {
            isNewPeer = false;
            control.execute(marks.newPeer()::clear);
        }
    }

    /** On the loop. */
    public List<HealthFinding> findings(PeerNode node) {
        if (!isConfigured) {
            return List.of();
        }
        return Stream.of(channels.findings(), catchUps.findings(node), chaincodes.findings())
                .flatMap(List::stream)
                .map(finding -> isNewPeer ? finding : finding.tolerated(finding.severity()))
                .toList();
    }
}
