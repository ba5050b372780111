package dev.grapevine.ledger.archive;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of an immutable object with consecutive blocks. A segment never leaves its group of {@link #GROUP} block numbers, so one short listing
 * finds all copies of a block. Segments may overlap, because the peers that share a store do not coordinate.
 *
 * @param digest begins the hash of the segment's {@link SegmentIndex}, so equal names have equal content
 */
record Segment(long first, long last, String digest) {
    static final int GROUP = 1000;

    private static final Pattern NAME = Pattern.compile("(\\d{1,18})-(\\d{1,18})-([0-9a-f]{16})\\.segment");

    /** Returns nothing for an object that is no segment. */
    static Optional<Segment> named(String name) {
        Matcher parts = NAME.matcher(name);
        if (!parts.matches()) {
            return Optional.empty();
        }
        Segment segment = new Segment(Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2)), parts.group(3));
        return Optional.of(segment)
                .filter(any -> segment.first <= segment.last && segment.last < endOfGroup(segment.first));
    }

    /** Returns the directory of the segments that can have a block. */
    static String directoryOf(long block) {
        return String.format(Locale.ROOT, "%012d", block - block % GROUP);
    }

    /** Returns the first block of the next group. */
    static long endOfGroup(long block) {
        return block - block % GROUP + GROUP;
    }

    /** Returns the path below the channel's directory. */
    String path() {
        return directoryOf(first) + "/" + first + "-" + last + "-" + digest + ".segment";
    }

    int blocks() {
        return (int) (last - first + 1);
    }

    boolean has(long block) {
        return first <= block && block <= last;
    }
}
