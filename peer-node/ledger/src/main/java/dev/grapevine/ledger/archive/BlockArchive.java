package dev.grapevine.ledger.archive;

import com.google.common.io.ByteStreams;
import com.google.common.primitives.Ints;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.grapevine.base.Printable;
import dev.grapevine.base.large.LargeArrays;
import dev.grapevine.ledger.blockstore.BlockMemory;
import dev.grapevine.ledger.blockstore.StoredBlock;
import dev.grapevine.proto.compression.CompressedBytes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One channel's blocks in a store. They are in {@link Segment}s, or in the files {@code 0.block}, {@code 1.block} and so on that earlier versions
 * wrote. This class checks only checksums, and leaves it to a {@link Sink} whether a block is the right one. Its methods wait for the store.
 */
public final class BlockArchive {
    private static final Logger LOG = LoggerFactory.getLogger(BlockArchive.class);

    private final ObjectStore store;
    private final String directory;

    private final int cachedSegments;

    /** A reader usually goes on in the segment that it has read last, which saves a listing and the index. A lost update only costs these requests. */
    private volatile List<OpenSegment> recent = List.of();

    private record OpenSegment(Segment segment, SegmentIndex index) {}

    /** Takes consecutive blocks. */
    public interface Sink {
        /**
         * Takes a block, or refuses it.
         *
         * @throws IOException if the block is not the right one; another copy is then tried
         */
        void accept(long number, Block block) throws IOException;
    }

    /** @param directory the channel's directory in the store */
    public BlockArchive(ObjectStore store, String directory) {
        this(store, directory, 1);
    }

    BlockArchive(ObjectStore store, String directory, int cachedSegments) {
        this.cachedSegments = cachedSegments;
        this.store = store;
        this.directory = directory;
    }

    /** Returns a number above all blocks of the segments in a channel's directory on this machine; empty if it has no group of segments. */
    public static OptionalLong endOfGroupsIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.matches("\\d{12}"))
                    .mapToLong(name -> Segment.endOfGroup(Long.parseLong(name)))
                    .max();
        }
    }

    /** Returns the path or URL of the channel's directory. */
    public String location() {
        return store.describe(directory);
    }

    /** Returns the root of the store if it is on this machine. */
    public Optional<Path> localRoot() {
        return store.directory();
    }

    /** Writes a segment durably. */
    public void add(NewSegment content) throws IOException {
        put(nameOf(content.segment()), content);
    }

    /** Returns the archive's identities. It has several if peers have begun to use it at the same moment, or could not compare their chains. */
    List<ArchiveIdentity> identities() throws IOException {
        return store.list(directory + "/" + ArchiveIdentity.DIRECTORY).stream()
                .sorted()
                .flatMap(name -> ArchiveIdentity.named(name).stream())
                .toList();
    }

    void identify(ArchiveIdentity identity) throws IOException {
        put(directory + "/" + ArchiveIdentity.DIRECTORY + "/" + identity.name(), identity);
    }

    ObjectStore store() {
        return store;
    }

    private void put(String name, ObjectStore.Content content) throws IOException {
        try {
            store.put(name, content);
        } catch (IOException e) {
            throw new IOException(store.describe(name) + " cannot be created: " + Printable.reason(e), e);
        }
    }

    String nameOf(Segment segment) {
        return directory + "/" + segment.path();
    }

    String nameOfFile(long number) {
        return directory + "/" + number + ".block";
    }

    /** Lists the segments of a block's group, those that reach furthest first. */
    SortedMap<Segment, ObjectStore.Listed> listing(long number) throws IOException {
        SortedMap<Segment, ObjectStore.Listed> segments = new TreeMap<>(Comparator.comparingLong(Segment::last)
                .reversed()
                .thenComparing(Segment::digest)
                .thenComparingLong(Segment::first));
        for (ObjectStore.Listed object : store.listing(directory + "/" + Segment.directoryOf(number))) {
            Segment.named(object.name())
                    .filter(segment -> Segment.endOfGroup(segment.first()) == Segment.endOfGroup(number))
                    .ifPresent(segment -> segments.put(segment, object));
        }
        return segments;
    }

    private Set<Segment> group(long number) throws IOException {
        return listing(number).keySet();
    }

    private boolean hasFile(long number) throws IOException {
        return store.size(nameOfFile(number)).isPresent();
    }

    /**
     * Returns the first of the consecutive blocks that end just before {@code end}, or {@code end} if the archive lacks the block before it. No block
     * is read.
     *
     * @param lowest the search goes no further than this block
     */
    public long startOfRun(long lowest, long end) throws IOException {
        long start = end;
        while (start > lowest) {
            long reached = start;
            for (Segment segment : group(start - 1)) {
                reached = segment.has(reached - 1) ? segment.first() : reached;
            }
            if (reached == start && !hasFile(start - 1)) {
                break;
            }
            start = reached < start ? reached : firstFile(lowest, start - 1);
        }
        return Math.max(lowest, start);
    }

    /** Earlier versions left no gap between their files, so a binary search finds the first one. */
    private long firstFile(long lowest, long present) throws IOException {
        long low = lowest;
        long high = present;
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (hasFile(middle)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return high;
    }

    /** Returns the newest block below {@code end} that a segment has. */
    public OptionalLong newestBelow(long end) throws IOException {
        for (long number = end - 1; number >= 0; number -= number % Segment.GROUP + 1) {
            OptionalLong newest = group(number).stream()
                    .filter(segment -> segment.first() < end)
                    .mapToLong(segment -> Math.min(segment.last(), end - 1))
                    .max();
            if (newest.isPresent()) {
                return newest;
            }
        }
        return OptionalLong.empty();
    }

    /**
     * Passes one or more blocks from {@code first} on to a sink, and returns their number. All copies of the first block are tried.
     *
     * @param last no later block is read
     * @param maxBytes the expanded size that the blocks may have together, unless there is only one
     * @throws ForeignBlockException if the sink has refused a copy with this exception, and there is no better copy
     * @throws IOException if the store fails, or has no acceptable copy of the first block
     */
    public int read(long first, long last, long maxBytes, BlockMemory memory, Sink sink) throws IOException {
        Reading reading = new Reading(first, last, maxBytes, memory, sink);
        Optional<Segment> tried = recent.stream()
                .map(OpenSegment::segment)
                .filter(segment -> segment.has(first))
                .findFirst();
        tried.ifPresent(reading::fromSegment);
        if (reading.count == 0) {
            for (Segment segment : group(first)) {
                if (reading.count == 0 && segment.has(first) && !tried.equals(Optional.of(segment))) {
                    reading.fromSegment(segment);
                }
            }
        }
        if (reading.count == 0) {
            reading.fromFile();
        }
        return reading.result();
    }

    private final class Reading {
        private final long first;
        private final long last;
        private final long maxBytes;
        private final BlockMemory memory;
        private final Sink sink;
        private final List<String> faults = new ArrayList<>();
        private boolean isForeign;
        private int count;

        Reading(long first, long last, long maxBytes, BlockMemory memory, Sink sink) {
            this.first = first;
            this.last = last;
            this.maxBytes = maxBytes;
            this.memory = memory;
            this.sink = sink;
        }

        void fromSegment(Segment segment) {
            try {
                SegmentIndex index = indexOf(segment);
                int from = (int) (first - segment.first());
                int to = endOfRange(index, from, (int) (Math.min(last, segment.last()) - segment.first()));
                long offset = index.offset(from);
                try (InputStream bytes = store.read(nameOf(segment), offset, index.offset(to) - offset)) {
                    for (SegmentIndex.Item item : index.items().subList(from, to)) {
                        take(bytes, item);
                    }
                }
            } catch (IOException e) {
                recent = List.of();
                note(nameOf(segment), e);
            }
        }

        /** A large block is always read alone. */
        private int endOfRange(SegmentIndex index, int from, int lastPosition) {
            long limit = Math.min(maxBytes, LargeArrays.LARGE);
            long bytes = index.items().get(from).expandedSize();
            int end = from + 1;
            for (; end <= lastPosition; end++) {
                bytes += index.items().get(end).expandedSize();
                if (bytes > limit) {
                    break;
                }
            }
            return end;
        }

        private void take(InputStream bytes, SegmentIndex.Item item) throws IOException {
            ByteString stored = load(bytes, item.storedSize());
            int expandedSize = CompressedBytes.expandedSize(stored.asReadOnlyByteBuffer());
            if (!SegmentIndex.Item.of(stored, expandedSize).equals(item)) {
                throw new IOException("block " + (first + count) + " does not match its checksum");
            }
            pass(CompressedBytes.expand(stored));
        }

        void fromFile() throws IOException {
            String name = nameOfFile(first);
            OptionalLong size = store.size(name);
            if (size.isPresent()) {
                try (InputStream bytes = store.read(name, 0, Math.max(1, size.getAsLong()))) {
                    pass(load(bytes, Ints.saturatedCast(size.getAsLong())));
                } catch (IOException e) {
                    note(name, e);
                }
            }
        }

        private ByteString load(InputStream bytes, int size) throws IOException {
            byte[] array = memory.allocate(first + count, size);
            ByteStreams.readFully(bytes, array);
            return UnsafeByteOperations.unsafeWrap(array);
        }

        private void pass(ByteString block) throws IOException {
            sink.accept(first + count, StoredBlock.parse(block));
            count++;
        }

        /** A fault after the first block is not reported, because the next read meets it again. */
        private void note(String name, IOException fault) {
            if (count == 0) {
                isForeign |= fault instanceof ForeignBlockException;
                faults.add(store.describe(name) + ": " + Printable.reason(fault));
            }
        }

        int result() throws IOException {
            String causes = String.join("; ", faults);
            if (count == 0 && isForeign) {
                throw new ForeignBlockException(causes);
            } else if (count == 0) {
                throw new IOException(
                        faults.isEmpty() ? "the archive " + location() + " lacks block " + first : causes);
            } else if (!faults.isEmpty()) {
                LOG.warn("An archived block was read from another copy: block={} reason={}", first, causes);
            }
            return count;
        }
    }

    private SegmentIndex indexOf(Segment segment) throws IOException {
        for (OpenSegment known : recent) {
            if (known.segment().equals(segment)) {
                return known.index();
            }
        }
        try (InputStream bytes = openIndex(segment)) {
            OpenSegment opened = new OpenSegment(segment, SegmentIndex.read(segment, bytes));
            recent = Stream.concat(Stream.of(opened), recent.stream())
                    .limit(cachedSegments)
                    .toList();
            return opened.index();
        }
    }

    InputStream openIndex(Segment segment) throws IOException {
        return store.read(nameOf(segment), 0, SegmentIndex.sizeFor(segment.blocks()));
    }
}
