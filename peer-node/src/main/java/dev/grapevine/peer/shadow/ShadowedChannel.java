package dev.grapevine.peer.shadow;

import dev.grapevine.crypto.BlockHash;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.chain.MemoryShortException;
import dev.grapevine.ledger.explain.ContendedKeys;
import dev.grapevine.ledger.explain.Contention;
import dev.grapevine.ledger.explain.Explanation;
import dev.grapevine.ledger.explain.Explanations;
import dev.grapevine.ledger.form.UndecidableException;
import dev.grapevine.ledger.shadow.BrokenChainException;
import dev.grapevine.ledger.shadow.Differences;
import dev.grapevine.ledger.shadow.GoPeerBlocks;
import dev.grapevine.ledger.shadow.ShadowLedger;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Printable;
import dev.grapevine.proto.shadow.Tally;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import org.hyperledger.fabric.protos.common.Block;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows one channel in rounds. A failure of the source is retried, because the Go peer may be restarting. */
final class ShadowedChannel implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ShadowedChannel.class);
    private static final long ROUND_BYTES = 4 << 20;
    private static final long ROUND_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long HEIGHT_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int REPORTED_DIFFERENCES = 1000;
    private static final int REPORTED_KEYS = 10;
    private static final int REPORTED_TRANSACTIONS = 10;

    private final ChannelId channel;
    private final GoPeerBlocks source;
    private final Differences differences;
    private final Opening opening;
    private final boolean once;

    private @Nullable ShadowLedger ledger;
    private @Nullable String problem;
    private boolean isFollowed;
    private boolean hasStopped;
    private boolean isBroken;
    private boolean wasRoundFull;
    private long goHeight = -1;
    private long nextHeightCheck = System.nanoTime();
    private long nextAttempt = System.nanoTime();

    /** Opens the channel's ledger, and creates it from the source if there is none. */
    interface Opening {
        ShadowLedger open(GoPeerBlocks source) throws IOException;
    }

    ShadowedChannel(ChannelId channel, GoPeerBlocks source, Differences differences, Opening opening, boolean once) {
        this.channel = channel;
        this.source = source;
        this.differences = differences;
        this.opening = opening;
        this.once = once;
    }

    /** Begins the rounds. Until then, the channel only reports what earlier runs have found. */
    void follow() {
        isFollowed = true;
    }

    boolean isFollowed() {
        return isFollowed;
    }

    /** Returns the ledger, which the first call opens or creates. */
    ShadowLedger open() throws IOException {
        if (ledger == null) {
            ledger = opening.open(source);
        }
        return ledger;
    }

    /** Compares some of the blocks that have arrived, and returns their size. Other work counts as one byte. */
    long round() {
        if (isFinished() || System.nanoTime() - nextAttempt < 0) {
            return 0;
        }
        try {
            ShadowLedger open = open();
            checkHeight(open);
            long bytes = compare(open);
            problem = null;
            isBroken = false;
            return open.listMissingPrivateData() ? bytes + 1 : bytes;
        } catch (IOException e) {
            fail(Printable.reason(e));
            isBroken = e instanceof BrokenChainException;
            nextAttempt = System.nanoTime() + (isBroken ? HEIGHT_NANOS : RETRY_NANOS);
            nextHeightCheck = nextAttempt;
        } catch (UndecidableException e) {
            hasStopped = true;
            fail("Grapevine cannot apply block " + height() + ": " + e.getMessage());
        }
        return 0;
    }

    private void fail(String why) {
        if (!why.equals(problem) && !once) {
            LOG.warn("Cannot follow the Go peer{}: channel={} reason={}", hasStopped ? "" : "; retrying", channel, why);
        }
        problem = why;
    }

    /** At the tip, the height follows from the blocks. Asking for it there would only load the Go peer. */
    private void checkHeight(ShadowLedger open) throws IOException {
        boolean isDue = System.nanoTime() - nextHeightCheck >= 0;
        if (goHeight < 0 || (isDue && !once && (problem != null || wasRoundFull || open.next() < goHeight))) {
            goHeight = source.height();
            nextHeightCheck = System.nanoTime() + HEIGHT_NANOS;
            requireSameChain(open.chain());
        }
    }

    /** A longer chain shows with its next block whether it is the same one. Any other is checked by its last block. */
    private void requireSameChain(Chain chain) throws IOException {
        if (goHeight > chain.height() || goHeight <= chain.first()) {
            return;
        }
        Optional<Block> last = source.read(goHeight - 1);
        if (last.isPresent()
                && chain.blockByHash(BlockHash.ofHeader(last.get().getHeader())).isEmpty()) {
            goHeight = -1;
            throw new BrokenChainException(
                    "the Go peer's chain is not the one that the shadow has followed so far; name a new directory");
        }
    }

    private long compare(ShadowLedger open) throws IOException {
        long start = System.nanoTime();
        long bytes = 0;
        long transactions = 0;
        boolean isFull = false;
        try {
            while (!isFull && !(once && open.next() >= goHeight)) {
                Optional<Block> block = source.read(open.next());
                if (block.isEmpty()) {
                    break;
                }
                open.add(block.get());
                bytes += block.get().getSerializedSize();
                transactions += block.get().getData().getDataCount();
                isFull = bytes >= ROUND_BYTES || System.nanoTime() - start >= ROUND_NANOS;
            }
        } catch (IOException | CancellationException e) {
            open.finish();
            throw e;
        }
        open.finish();
        // Single blocks at the tip each wait for a sync, and say nothing about the speed of a takeover.
        if (transactions > 0 && (isFull || open.tally().getTimedNanos() == 0)) {
            open.addTiming(transactions, System.nanoTime() - start);
        }
        if (transactions > 0) {
            goHeight = Math.max(goHeight, open.next());
        }
        wasRoundFull = isFull;
        return bytes;
    }

    /** Whether no further round can achieve anything. */
    boolean isFinished() {
        return !isFollowed || hasStopped || (once && (problem != null || isAtTip()));
    }

    boolean isAtTip() {
        return ledger != null && goHeight >= 0 && height() >= goHeight;
    }

    /** Whether the channel could not be compared to its end, for a reason other than a stop of the Go peer or of the shadow. */
    boolean hasFailed() {
        return hasStopped || isBroken || (problem != null && (once || ledger == null));
    }

    Optional<String> problem() {
        return isFollowed
                ? Optional.ofNullable(problem)
                : Optional.of("the Go peer has left it, or --channel does not name it; these are earlier results");
    }

    Optional<Chain> chain() {
        return Optional.ofNullable(ledger).map(ShadowLedger::chain);
    }

    long height() {
        return chain().map(Chain::height).orElse(0L);
    }

    String progress() {
        long different = ledger == null ? 0 : ledger.tally().getDifferentBlocks();
        return channel + ": " + height() + " of " + Math.max(goHeight, height()) + " blocks, "
                + (different == 0 ? "no difference" : different + " different");
    }

    ShadowReport.Channel report() throws IOException {
        if (ledger == null) {
            return new ShadowReport.Channel(
                    channel,
                    0,
                    0,
                    0,
                    Tally.getDefaultInstance(),
                    List.of(),
                    new Contention(0, 0, List.of()),
                    List.of(),
                    problem());
        }
        Chain chain = ledger.chain();
        List<Explanation> invalid;
        try {
            invalid = new Explanations(chain).newest(REPORTED_TRANSACTIONS);
        } catch (MemoryShortException e) {
            invalid = List.of();
        }
        return new ShadowReport.Channel(
                channel,
                chain.first(),
                chain.height(),
                goHeight < 0 ? chain.height() : goHeight,
                ledger.tally(),
                differences.first(REPORTED_DIFFERENCES),
                ContendedKeys.of(chain, 0, REPORTED_KEYS),
                invalid,
                problem());
    }

    @Override
    public void close() throws IOException {
        try (source) {
            if (ledger != null) {
                ledger.close();
            }
        }
    }
}
