package dev.grapevine.ledger.conflict;

import com.google.common.base.Preconditions;
import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.form.KeyAccess;
import dev.grapevine.ledger.form.RangeQuery.Summary;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The tree of hashes that stands for the results of a long query. As soon as there is one result more than the degree, they become a
 * leaf; as soon as a level has more hashes than the degree, they become one hash of the level above.
 */
public final class MerkleSummary {
    private static final int MIN_DEGREE = 2;

    private final long degree;
    /** Hashes that wait for their siblings, from the leaves up. */
    private final List<List<ByteString>> levels = new ArrayList<>();

    private MerkleSummary(long degree) {
        this.degree = degree;
        levels.add(new ArrayList<>());
    }

    /**
     * Summarises results, of which only one is in memory at a time.
     *
     * @param maxDegree unsigned
     * @return empty if there are so few results that Fabric records them one by one, or if there is no such tree
     */
    public static Optional<Summary> of(int maxDegree, ReadSequence results) {
        MerkleSummary tree = new MerkleSummary(Integer.toUnsignedLong(maxDegree));
        if (tree.degree < MIN_DEGREE || !results.next()) {
            return Optional.empty();
        }
        Leaf leaf;
        do {
            leaf = new Leaf(results, tree.degree + 1);
            ByteString hash = leaf.hash();
            if (!leaf.isFull() && tree.isEmpty()) {
                return Optional.empty();
            }
            tree.add(hash);
        } while (leaf.isFollowed());
        return Optional.of(tree.finish());
    }

    /** The hash of a leaf with these results, of which there must be at least one. */
    public static ByteString leaf(List<KeyAccess.Read> reads) {
        ReadSequence results = ReadSequence.of(reads);
        Preconditions.checkArgument(results.next(), "a leaf has results");
        return new Leaf(results, reads.size()).hash();
    }

    /** Summarises results by the hashes of their {@linkplain #leaf leaves}. Each leaf but the last has one result more than the degree. */
    public static Summary ofLeaves(int maxDegree, Iterable<ByteString> leaves) {
        MerkleSummary tree = new MerkleSummary(Integer.toUnsignedLong(maxDegree));
        leaves.forEach(tree::add);
        return tree.finish();
    }

    private boolean isEmpty() {
        return levels.size() == 1 && top().isEmpty();
    }

    private List<ByteString> top() {
        return levels.get(levels.size() - 1);
    }

    private void add(ByteString leaf) {
        levels.get(0).add(leaf);
        for (int level = 0; levels.get(level).size() > degree; level++) {
            moveUp(level);
        }
    }

    private void moveUp(int level) {
        List<ByteString> hashes = levels.get(level);
        if (level + 1 == levels.size()) {
            levels.add(new ArrayList<>());
        }
        levels.get(level + 1).add(hashes.size() == 1 ? hashes.get(0) : Sha256.of(hashes));
        levels.set(level, new ArrayList<>());
    }

    private Summary finish() {
        for (int level = 0; level < levels.size() - 1; level++) {
            if (!levels.get(level).isEmpty()) {
                moveUp(level);
            }
        }
        if (top().size() > degree) {
            moveUp(levels.size() - 1);
        }
        return new Summary((int) degree, levels.size(), top());
    }
}
