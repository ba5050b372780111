package dev.grapevine.state.deliver;

import dev.grapevine.proto.time.Scheduler;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Judges whether other peers can rely on a working stream. An orderer that is cut off from the others looks like the orderer of an idle channel, so
 * the evidence must come from elsewhere. On the loop only.
 */
public final class SourceCheck {
    /** A witness that is replaced within this time raises no doubt. */
    private static final Duration REPLACEMENT = Duration.ofSeconds(1);
    /** A doubt that lasts so long is reported to the operator. */
    private static final Duration LASTING = Duration.ofSeconds(15);

    private final HeaderStreams witnesses;
    private final CensorshipMonitor censorship;
    private final AwaitedBlock awaited;
    private final Scheduler scheduler;
    private @Nullable Long blamedAt;

    SourceCheck(Scheduler scheduler, HeaderStreams witnesses, CensorshipMonitor censorship) {
        this.scheduler = scheduler;
        this.witnesses = witnesses;
        this.censorship = censorship;
        this.awaited = new AwaitedBlock(scheduler);
    }

    public AwaitedBlock awaited() {
        return awaited;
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
