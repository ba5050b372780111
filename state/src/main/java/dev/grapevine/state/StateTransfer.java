package dev.grapevine.state;

import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.settings.StateTransferKeys;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.state.lag.Heights;
import dev.grapevine.state.lag.StragglerWarning;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.Payload;

/** State transfer in one channel: finds out which blocks are missing, fetches them from peers, and serves other peers. On the loop only. */
public final class StateTransfer {
    private final StateContext context;
    private final BlockPipeline blocks;
    private final StateResponses responses;
    private final StateServer server;
    private final CatchUp catchUp;
    private final GapRepair repair;
    private final CatchUpReport report;
    private final AntiEntropy antiEntropy;
    private final HeightGauge gauge;
    private final LagWatch lagWatch;

    /**
     * @param blocks takes the blocks that are fetched
     * @param dependsOnOthers whether another peer may be the one that pulls from the orderers (leader election is on, or this
     *     peer is no static leader); for the warning to stragglers only
     */
    public StateTransfer(
            BlockPipeline blocks, ChannelPeers peers, BlockAttachments attachments, boolean dependsOnOthers) {
        this.context = blocks.context;
        this.blocks = blocks;
        SettingValues config = blocks.config;
        Sources sources = new Sources(peers, context.scheduler());
        RangeTable table = blocks.requested;
        BlockSize size = new BlockSize();
        PushDelay delay = new PushDelay();
        GapSightings sightings = new GapSightings();
        this.catchUp = new CatchUp(
                context, config, peers, blocks.buffer, blocks.premature, sources, table, blocks.lane, size, sightings);
        this.repair = new GapRepair(
                context.scheduler(),
                config,
                blocks.buffer,
                sources,
                catchUp,
                blocks.lane,
                sightings,
                delay,
                blocks.halt);
        this.gauge = new HeightGauge(blocks, peers);
        this.report = new CatchUpReport(
                context, blocks.ledger::height, () -> gauge.read().target());
        this.responses = new StateResponses(blocks, attachments, table, size, delay, repair::answered);
        this.server = new StateServer(context, config, blocks.ledger, attachments);
        this.antiEntropy = new AntiEntropy(context.scheduler(), config, blocks::resume, repair::roundNow);
        this.lagWatch = new LagWatch(blocks, sources, gauge);
        StragglerWarning straggler =
                new StragglerWarning(context.channel(), config.get(StateTransferKeys.ENABLED), dependsOnOthers);
        blocks.onVerified((source, block) -> {
            if (source == BlockSource.GOSSIP || source == BlockSource.PROGRAM) {
                straggler.received(block.number(), blocks.ledger.height());
                repair.pushed(block.number());
            }
            catchUp.arrived(source, block.number());
            lagWatch.heard(block.number());
        });
        blocks.admission.onGap(repair::gap);
        blocks.onLost(repair::look);
        blocks.onCommit(report::committed);
        blocks.onProgress(repair::advanced);
    }

    /** Begins to look for what is missing. */
    public void start() {
        repair.look();
        lagWatch.heard(repair.knownEnd());
        antiEntropy.start();
    }

    /** Asks for no more blocks; requests of other peers are still answered. */
    public void stop() {
        antiEntropy.stop();
        repair.stop();
        lagWatch.stop();
    }

    /**
     * A stream of the ordering service is to be opened: the number of the first block that is neither here nor on its way. From
     * then on the stream is a source among others, which are asked for what it will not bring soon.
     */
    public long beginStream() {
        return catchUp.beginStream();
    }

    /** Nothing more comes of the stream that was begun. */
    public void endStream() {
        blocks.lane.end();
        blocks.premature.streamEnded();
        repair.look();
    }

    /** Whether the stream had better begin anew, because block {@code number}, its next, is here or comes from a peer. */
    public boolean isElsewhere(long number) {
        return catchUp.isElsewhere(number);
    }

    /** Sets who is told when the chain waits for a block that no peer gives and the stream is past: it should begin anew. */
    public void onStranded(Runnable listener) {
        repair.onStranded(listener);
    }

    /** A peer announced this height, or has appeared with it. Cheap: call it for every StateInfo that is news. */
    public void heightAnnounced(long height) {
        repair.announced(height);
        report.announced(height);
        lagWatch.heard(height);
    }

    public Heights heights() {
        return gauge.read();
    }

    /** Sets who knows the end of the blocks whose headers have been verified. */
    public void alsoProvenBy(LongSupplier end) {
        gauge.alsoProvenBy(end);
    }

    /** Whether this peer knows its chain to be outdated. */
    public Lag lag() {
        return lagWatch.lag();
    }

    /** Whether this peer should pull from the ordering service even as a follower, because no peer serves its next block. */
    public boolean needsOrderer() {
        return blocks.config.get(StateTransferKeys.ORDERER_FALLBACK) && (lagWatch.isUnserved() || catchUp.lacksRival());
    }

    /** Whether this peer is so far behind others of its zone that they cannot rely on it for new blocks. */
    public boolean isTrailing() {
        return lagWatch.isTrailing();
    }

    /** A height of other peers, while this peer is ten seconds behind them and has no other {@link #lag}. */
    public OptionalLong trailedHeight() {
        return lagWatch.trailedHeight();
    }

    /** Whether this peer has got its last block from outside its zone, because that block was overdue. */
    public boolean isFasterThanZone() {
        return catchUp.isFasterThanZone();
    }

    /** Sets who is told when {@link #lag}, {@link #isTrailing} or {@link #needsOrderer} has changed. */
    public void onLagChange(Runnable listener) {
        lagWatch.onChange(listener);
    }

    /**
     * A state request or state response; anything else is refused.
     *
     * @param sender has proven that it may read the channel (fabric-protocol.md 10.1)
     * @param respond answers on the link the message came on
     */
    public void handle(PkiId sender, SignedGossipMessage message, Consumer<SignedGossipMessage> respond) {
        GossipMessage content = message.message();
        if (!content.getChannel().equals(context.channel().bytes())) {
            reject(sender, "wrong-channel", "the state message belongs to another channel");
            return;
        }
        switch (content.getContentCase()) {
            case STATE_REQUEST -> server.handle(sender, content.getNonce(), content.getStateRequest(), respond);
            case STATE_RESPONSE -> handleResponse(sender, content);
            default -> reject(sender, "not-a-state-message", content.getContentCase() + " is not for state transfer");
        }
    }

    private void handleResponse(PkiId sender, GossipMessage content) {
        List<Payload> payloads = content.getStateResponse().getPayloadsList();
        if (!responses.handle(sender, content.getNonce(), payloads)) {
            reject(sender, "unsolicited-state-response", "no request with this nonce was sent to that peer");
        }
    }

    private void reject(PkiId sender, String reason, String detail) {
        context.rejections().report(sender, new Rejection(reason, detail));
    }

    /** How far we are, while we are far behind the others. */
    public Optional<CatchUpProgress> catchUp() {
        return report.progress();
    }
}
