package dev.grapevine.state.deliver;

import dev.grapevine.base.settings.DeliveryKeys;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.state.OrdererEndpoint;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Judges whether other peers can rely on a working stream. An orderer that is cut off from the others looks like the orderer of an idle channel, so
 * the evidence must come from elsewhere. On the loop only.
 */
public final class SourceCheck {
    /** A witness that is replaced within this time raises no doubt. */
    private static final Duration REPLACEMENT = Duration.ofSeconds(1);
    /** A doubt that lasts so long is reported to the operator. */
    private static final Duration LASTING = Duration.ofSeconds(15);

    private static final Logger log = LoggerFactory.getLogger(SourceCheck.class);

    private final ChannelId channel;
    private final DeliverConfig config;
    private final HeaderStreams witnesses;
    private final CensorshipMonitor censorship;
    private final AwaitedBlock awaited;
    private final Scheduler scheduler;
    private @Nullable Long blamedAt;
    private String kind = "";

    SourceCheck(
            ChannelId channel,
            DeliverConfig config,
            Scheduler scheduler,
            HeaderStreams witnesses,
            CensorshipMonitor censorship) {
        this.channel = channel;
        this.config = config;
        this.scheduler = scheduler;
        this.witnesses = witnesses;
        this.censorship = censorship;
        this.awaited = new AwaitedBlock(scheduler);
    }

    public AwaitedBlock awaited() {
        return awaited;
    }

    /** Notes the proof that a block exists. */
    public void exists(long number) {
        censorship.exists(number);
    }

    /** One past the last block whose header another ordering node has shown. */
    public long knownEnd() {
        return censorship.knownEnd();
    }

    void started() {
        kind = "";
    }

    /** Logs in Fabric's words whether other orderers are compared with the one in use. A migration to BFT changes that. */
    void logKind(OrderingNodes nodes) {
        String now = witnessCount(nodes) > 0 ? "BFT (byzantine fault tolerant)" : "CFT (crash fault tolerant)";
        if (!now.equals(kind)) {
            kind = now;
            log.info("Creating a {} BlockDeliverer for channel `{}`", kind, channel);
        }
    }

    void chooseWitnesses(OrderingNodes nodes, OrdererEndpoint source) {
        // Raft orderers may send whole blocks for headers, which would slow down a large block that is on its way.
        boolean all = awaited.isOverdueFor(
                nodes.liars() > 0 ? Duration.ZERO : config.get(DeliveryKeys.BLOCK_CENSORSHIP_TIMEOUT_KEY));
        witnesses.choose(nodes.without(source), witnessCount(nodes), all);
    }

    private int witnessCount(OrderingNodes nodes) {
        return config.comparing() ? nodes.liars() : 0;
    }

    /** An orderer has withheld or forged a block. Its successor must deliver one before it is believed. */
    void blamed() {
        blamedAt = scheduler.nanoTime();
    }

    void delivered() {
        blamedAt = null;
    }

    public boolean isInDoubt() {
        return awaited.isOverdue()
                || censorship.isOverdue()
                || witnesses.areLackingFor(REPLACEMENT)
                || (blamedAt != null && scheduler.nanoTime() - blamedAt < OrdererChoice.DISTRUST.toNanos());
    }

    /** Describes a doubt that has lasted. */
    public Optional<String> lastingDoubt() {
        if (awaited.isOverdueFor(LASTING)) {
            return Optional.of("an orderer has accepted a transaction, and no block has followed");
        }
        return witnesses.areLackingFor(LASTING)
                ? Optional.of("too few other BFT orderers respond to show whether its orderer withholds blocks")
                : Optional.empty();
    }
}
