package dev.grapevine.migration.shadow;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.Printable;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.ledger.chain.MemoryShortException;
import dev.grapevine.ledger.explain.ContendedKeys;
import dev.grapevine.ledger.explain.Contention;
import dev.grapevine.ledger.explain.Explanation;
import dev.grapevine.ledger.explain.Explanations;
import dev.grapevine.ledger.form.UndecidableException;
import dev.grapevine.migration.replay.BrokenChainException;
import dev.grapevine.migration.replay.Differences;
import dev.grapevine.migration.replay.GoPeerBlocks;
import dev.grapevine.migration.replay.ShadowLedger;
import dev.grapevine.migration.takeover.GoPeerSurvey;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.shadow.Tally;
import java.io.IOException;
import java.io.UncheckedIOException;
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
    private final StateWatch stateWatch;
    private final boolean once;
    private final RefusalWatch refusals;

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

    ShadowedChannel(
            ChannelId channel,
            GoPeerBlocks source,
            Differences differences,
            Opening opening,
            StateWatch stateWatch,
            boolean once) {
        this.channel = channel;
        this.source = source;
        this.differences = differences;
        this.opening = opening;
        this.stateWatch = stateWatch;
        this.once = once;
        this.refusals = new RefusalWatch(channel);
    }

    /** Begins the rounds. Until then, the channel only reports what earlier runs have found. */
    void follow() {
        isFollowed = true;
    }

    boolean isFollowed() {
        return isFollowed;
    }

    /** Opens the ledger of an earlier run. A failure ends only this channel. */
    void openExisting() throws IOException {
        try {
            if (!hasStopped) {
                ShadowLedger unused = open();
            }
        } catch (RuntimeException e) {
            stopFor(e);
        }
    }

    /** Returns the ledger, which the first call opens or creates. */
    private ShadowLedger open() throws IOException {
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
            stateWatch.compareIfDue(open);
            return open.listMissingPrivateData() ? bytes + 1 : bytes;
        } catch (IOException e) {
            fail(Printable.reason(e));
            isBroken = e instanceof BrokenChainException;
            nextAttempt = System.nanoTime() + (isBroken ? HEIGHT_NANOS : RETRY_NANOS);
            nextHeightCheck = nextAttempt;
        } catch (CancellationException | UncheckedIOException endOfTheShadow) {
            throw endOfTheShadow;
        } catch (RuntimeException e) {
            stopFor(e);
        }
        return 0;
    }

    private void stopFor(RuntimeException cause) {
        hasStopped = true;
        if (cause instanceof UndecidableException) {
            fail("Grapevine cannot apply block " + height() + ": " + cause.getMessage());
        } else if (cause instanceof LedgerException failure) {
            // The remedies in the exception's message are those of a peer.
            fail(failure.damage()
                    .map(damage -> "the shadow's own ledger is damaged: " + damage
                            + "; stop the shadow, and delete ledgers/" + channel + " in its directory")
                    .orElseGet(() -> Printable.reason(failure)));
        } else {
            LOG.error("Unexpected error in the shadow: channel={}. Please report this", channel, cause);
            fail("Grapevine has failed at block " + height() + ": " + cause);
        }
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
        boolean isAtSnapshot = false;
        try {
            while (!isFull && !(once && open.next() >= goHeight)) {
                Optional<Block> block = source.read(open.next());
                // A Go peer completes a snapshot before it commits the next block, so this order misses none.
                isAtSnapshot = block.isPresent() && stateWatch.isDue(open);
                if (block.isEmpty() || isAtSnapshot) {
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
        wasRoundFull = isFull || isAtSnapshot;
        return bytes;
    }

    /** Whether no further round can achieve anything. */
    boolean isFinished() {
        return !isFollowed || hasStopped || (once && (problem != null || isAtTip()));
    }

    boolean isAtTip() {
        return ledger != null && goHeight >= 0 && height() >= goHeight && (once || !wasRoundFull);
    }

    /** Whether the channel could not be compared to its end, for a reason other than a stop of the Go peer or of the shadow. */
    boolean hasFailed() {
        return hasStopped || isBroken || (problem != null && (once || ledger == null));
    }

    Optional<String> problem() {
        return isFollowed || hasStopped
                ? Optional.ofNullable(problem)
                : Optional.of(
                        ledger == null
                                ? "--channel does not name it"
                                : "the Go peer has left it, or --channel does not name it; these are earlier results");
    }

    Optional<Chain> chain() {
        return Optional.ofNullable(ledger).map(ShadowLedger::chain);
    }

    long height() {
        return chain().map(Chain::height).orElse(0L);
    }

    String progress() {
        Tally tally = ledger == null ? Tally.getDefaultInstance() : ledger.tally();
        return channel + ": " + height() + " of " + Math.max(goHeight, height()) + " blocks, "
                + tally.getComparedBlocks() + " compared, " + tally.getDifferentBlocks() + " different"
                + (tally.getState().getDifferentKeys() > 0 ? ", the state differs" : "");
    }

    ShadowReport.Channel report(ShadowSource goPeer, Optional<MspId> organisation) throws IOException {
        Optional<Chain> chain = chain();
        Tally tally = ledger == null ? Tally.getDefaultInstance() : ledger.tally();
        Contention contention = new Contention(0, 0, List.of());
        List<Explanation> invalid = List.of();
        List<String> unsupported = List.of();
        try {
            if (ledger != null) {
                // The features of a ledger that is behind may have been removed since.
                if (isAtTip()) {
                    unsupported =
                            UnsupportedFeatures.of(GoPeerSurvey.ofState(channel, ledger.state(), height()), goPeer);
                }
                contention = ContendedKeys.of(ledger.chain(), 0, REPORTED_KEYS);
                invalid = new Explanations(ledger.chain()).newest(REPORTED_TRANSACTIONS);
            }
        } catch (MemoryShortException e) {
            // The report does without the invalid transactions.
        } catch (InvalidProtocolBufferException e) {
            unsupported = List.of("a chaincode definition does not parse");
        } catch (LedgerException e) {
            stopFor(e);
        }
        return new ShadowReport.Channel(
                channel,
                chain.map(Chain::first).orElse(0L),
                height(),
                goHeight < 0 ? height() : goHeight,
                isAtTip(),
                tally,
                ledger == null ? List.of() : differences.first(REPORTED_DIFFERENCES),
                contention,
                invalid,
                problem(),
                unsupported,
                stateWatch.failure(),
                ledger == null
                        ? List.of()
                        : refusals.find(goPeer, organisation, ledger.chain().first() > 0));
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
