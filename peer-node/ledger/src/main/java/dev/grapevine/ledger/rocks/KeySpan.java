package dev.grapevine.ledger.rocks;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import org.rocksdb.LevelMetaData;
import org.rocksdb.SstFileMetaData;

/** The keys that one compaction covers, including both ends. */
final class KeySpan {
    /** The empty prefix ends here. No block number reaches these bytes, and no name in UTF-8 has them. */
    private static final byte[] BEHIND_ALL = {-1, -1, -1, -1, -1, -1, -1, -1};

    final byte[] first;
    final byte[] last;

    private KeySpan(byte[] first, byte[] last) {
        this.first = first;
        this.last = last;
    }

    /** Covers all keys with some prefixes. Prefixes share a span unless a whole file lies between them, so no file is rewritten for each. */
    static List<KeySpan> covering(List<byte[]> sortedPrefixes, List<LevelMetaData> levels) {
        NavigableSet<byte[]> fileEnds = new TreeSet<>(Arrays::compareUnsigned);
        levels.stream().skip(1).forEach(level -> level.files().forEach(file -> fileEnds.add(file.largestKey())));
        List<KeySpan> spans = new ArrayList<>();
        for (byte[] prefix : sortedPrefixes) {
            byte[] end = prefix.length == 0 ? BEHIND_ALL : TableRows.successor(prefix);
            int previous = spans.size() - 1;
            if (previous >= 0 && spans.get(previous).isNear(prefix, fileEnds)) {
                spans.set(previous, new KeySpan(spans.get(previous).first, max(spans.get(previous).last, end)));
            } else {
                spans.add(new KeySpan(prefix.length == 0 ? new byte[1] : prefix, end));
            }
        }
        return spans;
    }

    private boolean isNear(byte[] later, NavigableSet<byte[]> fileEnds) {
        byte[] end = fileEnds.ceiling(last);
        byte[] nextEnd = end == null ? null : fileEnds.higher(end);
        return nextEnd == null || Arrays.compareUnsigned(later, nextEnd) <= 0;
    }

    /** Returns the part of this span that a file can hold. */
    Optional<KeySpan> within(SstFileMetaData file) {
        byte[] from = max(first, file.smallestKey());
        byte[] to = Arrays.compareUnsigned(last, file.largestKey()) < 0 ? last : file.largestKey();
        return Arrays.compareUnsigned(from, to) <= 0 ? Optional.of(new KeySpan(from, to)) : Optional.empty();
    }

    private static byte[] max(byte[] one, byte[] other) {
        return Arrays.compareUnsigned(one, other) > 0 ? one : other;
    }
}
