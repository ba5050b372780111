package dev.grapevine.ledger.archive;

import dev.grapevine.base.Printable;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.RebindRequest;
import dev.grapevine.proto.admin.RebindResult;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.ObjLongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Binds a ledger to one archive. The first use binds it, and only {@link #rebind} gives up an archive or any of its blocks. The channel has
 * {@link Condition#LACKS_ARCHIVE} while the configured archive is not that one with all those blocks. The methods are thread-safe, and those
 * with a {@link Progress} wait for the store.
 *
 * <p>A rollback or a reset leaves the binding as it is. A repair keeps the newest binding that the damaged files still
 * have, and a restore brings back the binding from the time of the backup. {@code peer node unjoin} ends the binding,
 * and leaves the archive as it is.
 */
public final class ArchiveBinding {
    private static final Logger LOG = LoggerFactory.getLogger(ArchiveBinding.class);

    private final ChannelId channel;
    private final BlockStore store;
    private final Chain chain;
    private final ChainEvidence evidence;
    private final Optional<ArchiveAccess> access;
    private final Meters.Counter failures;
    private final ObjLongConsumer<IOException> onUnreadable;
    private final Runnable onChange;
    private final Lock turn = new ReentrantLock();
    private volatile ArchiveNote note;
    private volatile Optional<String> failure = Optional.empty();

    /** Whether all groups have been listed since the ledger was opened, and nothing has been missed since. */
    private volatile boolean isSurveyed;

    /** Whether the last survey could read the block that it compared. */
    private volatile boolean isReadable = true;

    /** A check looks for the block that the last one has missed first, so that a lasting gap does not cost a survey every minute. */
    private volatile long missed = -1;

    ArchiveBinding(
            ChannelId channel,
            BlockStore store,
            Chain chain,
            Optional<ArchiveAccess> access,
            Meters.Counter failures,
            ObjLongConsumer<IOException> onUnreadable,
            Runnable onChange) {
        this.channel = channel;
        this.store = store;
        this.chain = chain;
        this.evidence = new ChainEvidence(store, chain);
        this.access = access;
        this.failures = failures;
        this.onUnreadable = onUnreadable;
        this.onChange = onChange;
        this.note = ArchiveNote.read(store);
        if (note.isBound() && access.isEmpty()) {
            store.conditions().raise(Condition.LACKS_ARCHIVE, note.unconfigured());
        }
    }

    public ArchiveNote note() {
        return note;
    }

    /** Says why the last check could not use the store. */
    Optional<String> failure() {
        return failure;
    }

    /** Runs a step that uses the configured archive, and abandons it if the operation is cancelled. */
    public <T> T await(Callable<T> step, Progress progress) throws IOException {
        return access.orElseThrow().await(step, progress);
    }

    private BlockArchive archive() {
        return access.orElseThrow().archiveOf(channel);
    }

    /**
     * Checks the configured archive, if there is one, and binds the ledger at its first use. The first check lists all groups, and later ones only
     * the identity and both ends. A mismatch raises the condition.
     *
     * @throws IOException if the store fails
     */
    public void review(Progress progress) throws IOException {
        check(progress, () -> {
            boolean isNews = !isSurveyed || note.identity().isEmpty();
            // The blocks of a read-only archive are served although it cannot get an identity.
            save(await(() -> examine(!isSurveyed), progress));
            isSurveyed = true;
            save(identified(note, progress));
            if (isNews && isReadable) {
                LOG.info(
                        "Found the archive: channel={} archive={} firstBlock={}",
                        channel,
                        note.location(),
                        note.first());
            }
        });
    }

    /** As {@link #review}, but it lists all groups, and does not bind the ledger. */
    void verify(Progress progress) throws IOException {
        check(progress, () -> {
            // If the store fails, the next review makes up for this survey.
            boolean wasSurveyed = isSurveyed;
            isSurveyed = false;
            await(() -> examine(true), progress);
            isSurveyed = wasSurveyed;
        });
    }

    private interface Check {
        void run() throws IOException;
    }

    private void check(Progress progress, Check check) throws IOException {
        if (access.isEmpty()) {
            return;
        }
        takeTurn(progress);
        try {
            check.run();
            conclude(Optional.empty());
        } catch (ArchiveMismatchException e) {
            isSurveyed = false;
            failures.increment();
            conclude(Optional.of(Printable.reason(e)));
        } catch (IOException e) {
            String reason = ArchiveSurvey.unreachable(archive(), e);
            failures.increment();
            failure = Optional.of(reason);
            throw new IOException(reason, e);
        } finally {
            turn.unlock();
        }
    }

    private void conclude(Optional<String> mismatch) {
        failure = Optional.empty();
        store.conditions().set(Condition.LACKS_ARCHIVE, mismatch);
    }

    private void takeTurn(Progress progress) throws InterruptedIOException {
        try {
            while (!turn.tryLock(ArchiveAccess.REPORT_MILLIS, TimeUnit.MILLISECONDS)) {
                progress.report("waiting for a check of the archive");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the wait for the archive was interrupted");
        }
    }

    /** Returns the note that fits the configured archive, which promises no less than the present one. */
    private ArchiveNote examine(boolean isWhole) throws IOException {
        BlockArchive archive = archive();
        ArchiveNote known = note;
        if (!known.isBound()) {
            ArchiveNote found = discover(archive);
            // The peers that share an archive have yet to prune the blocks just before another peer's snapshot.
            if (store.historyStart() < chain.first()) {
                evidence.requireNoGap(archive);
            }
            return found;
        }
        List<ArchiveIdentity> identities = archive.identities();
        String identity = identityIn(archive, identities);
        if (!known.identity().isEmpty() && !known.identity().equals(identity)) {
            throw mismatch(
                    archive,
                    identities.isEmpty()
                            ? "the archive " + archive.location() + " is absent, or has lost its directory '"
                                    + ArchiveIdentity.DIRECTORY + "'"
                            : "the archive " + archive.location()
                                    + " has another identity than the one that the ledger is bound to");
        }
        long end = chain.first();
        for (long block : new long[] {missed, end - 1, known.first()}) {
            if (known.first() <= block && block < end) {
                requireBlocks(archive, block, block + 1);
            }
        }
        if (isWhole && known.first() < end) {
            requireBlocks(archive, known.first(), end);
            compareLast(archive, end - 1);
        } else if (isWhole && known.identity().isEmpty()) {
            evidence.compareNewest(archive, true);
        }
        missed = -1;
        return known.next(known.first(), identity, archive.location());
    }

    /** A store may list what it does not let the peer read. That is a failed read, so one damaged block does not stop the pruning. */
    private void compareLast(BlockArchive archive, long number) throws IOException {
        try {
            evidence.compareBlock(archive, number, false);
            isReadable = true;
        } catch (IOException e) {
            if (e instanceof ArchiveMismatchException || Thread.currentThread().isInterrupted()) {
                throw e;
            }
            isReadable = false;
            onUnreadable.accept(e, number);
        }
    }

    /** Returns the bound identity if the archive has it, or else another one of this chain, or else the empty string. */
    private String identityIn(BlockArchive archive, List<ArchiveIdentity> identities) throws IOException {
        String bound = note.identity();
        return identities.stream().anyMatch(identity -> identity.name().equals(bound))
                ? bound
                : evidence.ownIdentity(archive, identities).orElse("");
    }

    private void requireBlocks(BlockArchive archive, long first, long end) throws IOException {
        ArchiveSurvey.Extent found = new ArchiveSurvey(archive, Optional.of(store)).back(end, first);
        if (found.gap().isPresent()) {
            missed = found.first() - 1;
            throw mismatch(archive, found.gap().get());
        }
    }

    private ArchiveMismatchException mismatch(BlockArchive archive, String what) {
        String former = note.location();
        return new ArchiveMismatchException(
                former.equals(archive.location()) ? what : what + "; correct the setting, or copy it from " + former);
    }

    /** Returns the note for whatever an archive has of this chain. */
    private ArchiveNote discover(BlockArchive archive) throws IOException {
        String identity = identityIn(archive, archive.identities());
        evidence.compareNewest(archive, !identity.isEmpty());
        ArchiveSurvey.Extent found = new ArchiveSurvey(archive, Optional.of(store))
                .back(chain.first(), Math.min(store.historyStart(), note.first()));
        return note.next(found.first(), identity, archive.location());
    }

    private ArchiveNote identified(ArchiveNote found, Progress progress) throws IOException {
        if (!found.isBound() || !found.identity().isEmpty()) {
            return found;
        }
        return await(
                () -> {
                    ArchiveIdentity identity = evidence.newIdentity();
                    archive().identify(identity);
                    return found.next(found.first(), identity.name(), found.location());
                },
                progress);
    }

    private void save(ArchiveNote next) {
        if (!next.equals(note)) {
            Runnable sync = store.laterSync();
            store.write(next::put);
            sync.run();
            note = next;
            onChange.run();
        }
    }

    /**
     * Binds the ledger to the configured archive as it is, or to none. No pruning may run meanwhile.
     *
     * @throws IOException if the store fails, or holds another chain
     */
    public RebindResult rebind(RebindRequest request, Progress progress) throws IOException {
        takeTurn(progress);
        try {
            ArchiveNote found = access.isEmpty() ? note.detached() : await(() -> discover(archive()), progress);
            long before = Math.min(note.first(), chain.first());
            long after = Math.min(found.first(), chain.first());
            if (after < chain.first() && !request.getAcceptLoss()) {
                // A listing alone does not show that the peer may read the blocks.
                await(
                        () -> {
                            evidence.compareBlock(archive(), chain.first() - 1, false);
                            return true;
                        },
                        progress);
            }
            RebindResult result = RebindResult.newBuilder()
                    .setFormerArchive(note.location())
                    .setArchive(found.location())
                    .setFirstBefore(before)
                    .setFirstAfter(after)
                    .setApplied(!request.getDryRun() && (after <= before || request.getAcceptLoss()))
                    .build();
            if (result.getApplied()) {
                save(identified(found, progress));
                isSurveyed = true;
                conclude(Optional.empty());
                LOG.info(
                        "Rebound a ledger: channel={} archive={} firstBlock={} blocksGivenUp={}",
                        channel,
                        found.isBound() ? found.location() : "none",
                        after,
                        Math.max(0, after - before));
            }
            return result;
        } finally {
            turn.unlock();
        }
    }
}
