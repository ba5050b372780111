package dev.grapevine.replication.agreement;

import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.proto.PkiId;
import dev.grapevine.replication.agreement.BlockResult.Difference;
import dev.grapevine.replication.agreement.BlockResults.Failure;
import dev.grapevine.replication.agreement.BlockResults.Pair;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One comparison with one peer. It fetches one block at a time, in three steps:
 *
 * <ol>
 *   <li>If the peer has disagreed before, that block is compared again.
 *   <li>Otherwise the newest common block is compared. Different commit hashes lead to a binary search for the first different block, because
 *       only that block shows whether the cause is harmless.
 *   <li>Unless the commit hashes are equal, the peer is asked for the blocks that other peers dispute, to see whether it agrees with them.
 * </ol>
 *
 * <p>If either peer has pruned the first different block or never had it, the cause is unknown and may be harmless. The
 * searching peer then stays ready, but raises the finding {@code results_differ}, unless the use of CouchDB can explain
 * the difference.
 */
final class PeerComparison {
    /** The most blocks of other peers' disagreements that one comparison requests. */
    private static final int CROSS_CHECKS = 4;

    /** Holds the facts that earlier comparisons have learned about a peer. */
    static final class Notes {
        /** The peer lacks the blocks before this one. Go peers do not announce that, and log an error for each request. */
        long first;
        /** The block at which the last search ended. The next search begins there, and so needs only two requests. */
        long divergence;
        /** The sequence number of the last comparison, by which an organisation's peers take turns. */
        long turn;
        /** Whether a comparison with the peer is in flight. */
        boolean busy;
    }

    /**
     * A block for which the peer has the same result.
     *
     * @param divergence the block from which the commit hashes differ for a harmless reason; 0 if they do not
     */
    record Match(Witness witness, long block, boolean provesChain, long divergence) {}

    private final AgreementPorts ports;
    private final BlockResults results;
    private final Disagreements disagreements;
    private final Witness witness;
    private final Notes notes;
    private final long newest;
    private final Consumer<Optional<Match>> done;
    private @Nullable Match match;

    /**
     * @param newest the newest block that both peers have
     * @param done is called at the end; differences are in {@code disagreements} by then
     */
    PeerComparison(
            AgreementPorts ports,
            BlockResults results,
            Disagreements disagreements,
            Witness witness,
            Notes notes,
            long newest,
            Consumer<Optional<Match>> done) {
        this.ports = ports;
        this.results = results;
        this.disagreements = disagreements;
        this.witness = witness;
        this.notes = notes;
        this.newest = newest;
        this.done = done;
    }

    void start() {
        disagreements
                .of(witness.id())
                .filter(earlier -> bothHave(earlier.block()))
                .ifPresentOrElse(this::compareAgain, this::compareNewest);
    }

    private boolean bothHave(long block) {
        return block >= notes.first && block <= newest && results.has(block);
    }

    private void compareAgain(Disagreement earlier) {
        results.both(witness.id(), earlier.block(), outcome -> {
            if (outcome == Failure.NO_RESULT) {
                finish();
            } else if (!(outcome instanceof Pair pair)) {
                compareNewest();
            } else if (earlier.holdsFor(pair.own(), pair.theirs())) {
                disagreements.put(disagreement(pair, earlier.first()));
                crossCheck();
            } else {
                disagreements.removeIf(earlier::equals);
                compareNewest();
            }
        });
    }

    private void compareNewest() {
        results.both(witness.id(), newest, outcome -> {
            if (!(outcome instanceof Pair pair)) {
                finish();
            } else if (pair.own().provesChain(pair.theirs())) {
                match = new Match(witness, newest, true, 0);
                refute(entry -> entry.block() <= newest);
                finish();
            } else if (pair.own().difference(pair.theirs()) != Difference.NONE
                    && pair.own().bothHaveCommitHashes(pair.theirs())) {
                long first = Math.max(notes.first, ports.ledger().first());
                search(pair, Math.max(0, first - 1), first <= 1, pair);
            } else {
                conclude(pair, 0);
            }
        });
    }

    /**
     * Narrows down the first different block.
     *
     * @param low a block that is equal or cannot be compared
     * @param proven whether the chains are known to be equal up to {@code low}
     * @param high a later block that differs
     */
    private void search(Pair tip, long low, boolean proven, Pair high) {
        long end = high.own().number();
        if (end - low <= 1) {
            found(tip, high, proven);
            return;
        }
        long probe = probe(low, end);
        results.both(witness.id(), probe, outcome -> {
            if (outcome == Failure.MISSING) {
                notes.first = probe + 1;
                search(tip, probe, false, high);
            } else if (!(outcome instanceof Pair pair)) {
                if (high.own().contradicts(high.theirs())) {
                    disagree(disagreement(high, false));
                }
                finish();
            } else if (pair.own().difference(pair.theirs()) == Difference.NONE) {
                search(tip, probe, pair.own().provesChain(pair.theirs()), high);
            } else {
                search(tip, low, proven, pair);
            }
        });
    }

    private long probe(long low, long high) {
        if (notes.divergence > low && notes.divergence < high) {
            return notes.divergence;
        }
        return notes.divergence == high ? high - 1 : low + (high - low) / 2;
    }

    private void found(Pair tip, Pair first, boolean proven) {
        notes.divergence = first.own().number();
        if (isHarmless(first)) {
            conclude(tip, notes.divergence);
        } else {
            disagree(disagreement(first, proven));
            crossCheck();
        }
    }

    /** Healthy peers' commit hashes diverge where Go peers choose a code at random, and with CouchDB. */
    private boolean isHarmless(Pair first) {
        boolean sameBytes =
                first.own().verdict().codes().equals(first.theirs().verdict().codes());
        return !first.own().contradicts(first.theirs())
                && (!sameBytes || !ports.ledger().hasComparableCommitHashes());
    }

    /** Judges the newest block by its codes alone. */
    private void conclude(Pair tip, long divergence) {
        if (tip.own().contradicts(tip.theirs())) {
            disagree(disagreement(tip, false));
        } else {
            match = new Match(witness, newest, false, divergence);
        }
        crossCheck();
    }

    private void crossCheck() {
        List<Long> disputed = disagreements.all().stream()
                .filter(entry -> !entry.witness().id().equals(witness.id()))
                .map(Disagreement::block)
                .filter(this::bothHave)
                .distinct()
                .collect(Collectors.toCollection(ArrayList::new));
        // A random choice keeps invented disagreements from crowding out a true one.
        Collections.shuffle(disputed, new Random(ports.scheduler().random().nextLong()));
        crossCheck(new ArrayDeque<>(disputed.subList(0, Math.min(CROSS_CHECKS, disputed.size()))));
    }

    private void crossCheck(Queue<Long> blocks) {
        Long block = blocks.poll();
        if (block == null || isConfirmed()) {
            finish();
            return;
        }
        results.both(witness.id(), block, outcome -> {
            if (outcome instanceof Pair pair) {
                crossChecked(pair);
            }
            if (outcome == Failure.NO_RESULT) {
                finish();
            } else {
                crossCheck(blocks);
            }
        });
    }

    private void crossChecked(Pair pair) {
        Disagreement candidate = disagreement(pair, false);
        Optional<Disagreement> earlier = disagreements.of(witness.id());
        if (pair.own().difference(pair.theirs()) == Difference.NONE) {
            refute(entry -> entry.block() == candidate.block() && entry.own().contradicts(entry.theirs()));
        } else if (earlier.isEmpty()) {
            // This peer's commit hashes are absent or differ harmlessly, so only its codes count.
            if (pair.own().contradicts(pair.theirs())) {
                disagree(candidate);
            }
        } else if (earlier.get().block() != candidate.block() && joinsAnotherOrganisation(candidate)) {
            disagree(candidate);
        }
    }

    private boolean joinsAnotherOrganisation(Disagreement candidate) {
        return disagreements.supporters(candidate).stream().anyMatch(other -> !other.equals(witness.organisation()));
    }

    /** Removes refuted entries of this peer, and of the peers of its organisation that have gone and cannot be asked again. */
    private void refute(Predicate<Disagreement> refuted) {
        if (disagreements.of(witness.organisation()).isEmpty()) {
            return;
        }
        Set<PkiId> others = ports.peers().get().stream()
                .map(ChannelPeer::pkiId)
                .filter(peer -> !peer.equals(witness.id()))
                .collect(Collectors.toSet());
        disagreements.removeIf(entry -> entry.witness().organisation().equals(witness.organisation())
                && !others.contains(entry.witness().id())
                && refuted.test(entry));
    }

    private boolean isConfirmed() {
        return disagreements
                .of(witness.id())
                .filter(entry -> entry.block() < results.height())
                .filter(disagreements::isConfirmed)
                .isPresent();
    }

    /** A confirmed entry is never replaced, so that a lying peer cannot split two organisations that agree. */
    private void disagree(Disagreement entry) {
        match = null;
        if (!isConfirmed()) {
            disagreements.put(entry);
        }
    }

    private Disagreement disagreement(Pair pair, boolean first) {
        return new Disagreement(witness, pair.own(), pair.theirs(), first);
    }

    private void finish() {
        done.accept(Optional.ofNullable(match));
    }
}
