package dev.grapevine.ledger.backup;

import com.google.common.math.LongMath;
import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Hex;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The contents of one backup. The stored form is text with one item on each line, and its last line is the hash of all the others.
 *
 * @param source identifies the data directory that was backed up
 * @param only the channel that was requested; empty for a backup of all channels
 * @param heights the channels, each with its number of blocks
 * @param directories the empty directories
 */
public record Manifest(
        long number,
        String source,
        Instant time,
        Optional<ChannelId> only,
        NavigableMap<ChannelId, Long> heights,
        List<String> directories,
        List<Part> parts) {
    private static final String HEADER = "grapevine-backup 1";
    private static final String CHECKSUM = "checksum ";
    private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");
    private static final Pattern NAME = Pattern.compile("(?!\\.{1,2}$)[^\\\\:\\p{Cntrl}]+");

    /**
     * A file, or one piece of it. The pieces of a file follow each other in the manifest.
     *
     * @param path relative to the peer's directory, with slashes
     * @param modified the original's modification time
     */
    public record Part(String path, String hash, long size, Instant modified) {
        public Part {
            requireInside(path);
            if (!HASH.matcher(hash).matches() || size < 0) {
                throw new IllegalArgumentException("the hash or the size of " + path + " is invalid");
            }
        }
    }

    public Manifest {
        heights = Collections.unmodifiableNavigableMap(new TreeMap<>(heights));
        directories = List.copyOf(directories);
        directories.forEach(Manifest::requireInside);
        parts = List.copyOf(parts);
        if (heights.values().stream().anyMatch(height -> height < 0)
                || parts.stream().mapToLong(Part::size).reduce(0, LongMath::saturatedAdd) == Long.MAX_VALUE) {
            throw new IllegalArgumentException("a height or the total size is out of range");
        }
    }

    /** A restore must never write outside its directory, whatever a manifest says. */
    private static void requireInside(String path) {
        for (String name : path.split("/", -1)) {
            if (!NAME.matcher(name).matches()) {
                throw new IllegalArgumentException("'" + path + "' is not a path inside a peer's directory");
            }
        }
    }

    /** The number of bytes that a restore writes. */
    public long size() {
        return parts.stream().mapToLong(Part::size).sum();
    }

    /** The same backup without the ledgers of the other channels. */
    public Manifest restrictedTo(ChannelId channel) {
        NavigableMap<ChannelId, Long> kept = new TreeMap<>(heights);
        kept.keySet().removeIf(other -> !other.equals(channel));
        return new Manifest(
                number,
                source,
                time,
                Optional.of(channel),
                kept,
                directories.stream()
                        .filter(path -> !ChannelBackup.isOfAnother(channel, path))
                        .toList(),
                parts.stream()
                        .filter(part -> !ChannelBackup.isOfAnother(channel, part.path()))
                        .toList());
    }

    ByteString serialize() {
        List<String> lines = new ArrayList<>(List.of(HEADER, "source " + source, "time " + time));
        only.ifPresent(channel -> lines.add("only " + channel));
        heights.forEach((channel, height) -> lines.add("channel " + channel + " " + height));
        directories.forEach(path -> lines.add("directory " + path));
        parts.forEach(part ->
                lines.add("file " + part.hash() + " " + part.size() + " " + part.modified() + " " + part.path()));
        String body = String.join("\n", lines) + "\n";
        return ByteString.copyFromUtf8(body + checksum(body));
    }

    private static String checksum(String body) {
        return CHECKSUM + Hex.of(Sha256.of(ByteString.copyFromUtf8(body))) + "\n";
    }

    /** @throws IOException if the bytes are damaged, or are those of a newer version */
    static Manifest parse(long number, ByteString stored) throws IOException {
        String text = stored.toStringUtf8();
        String body = text.substring(0, text.lastIndexOf("\n" + CHECKSUM) + 1);
        if (!text.equals(body + checksum(body))) {
            throw new IOException("its checksum does not match");
        }
        if (!body.startsWith(HEADER + "\n")) {
            throw new IOException("it was written by a newer version");
        }
        try {
            return parse(number, body.lines().skip(1).toList());
        } catch (IllegalArgumentException | IndexOutOfBoundsException | DateTimeException e) {
            throw new IOException("it has an invalid line: " + e.getMessage(), e);
        }
    }

    private static Manifest parse(long number, List<String> lines) {
        String source = "";
        Instant time = Instant.EPOCH;
        Optional<ChannelId> only = Optional.empty();
        NavigableMap<ChannelId, Long> heights = new TreeMap<>();
        List<String> directories = new ArrayList<>();
        List<Part> parts = new ArrayList<>();
        for (String line : lines) {
            String[] words = line.split(" ", 5);
            switch (words[0]) {
                case "source" -> source = words[1];
                case "time" -> time = Instant.parse(words[1]);
                case "only" -> only = Optional.of(new ChannelId(words[1]));
                case "channel" -> heights.put(new ChannelId(words[1]), Long.parseLong(words[2]));
                case "directory" -> directories.add(line.substring(words[0].length() + 1));
                case "file" ->
                    parts.add(new Part(words[4], words[1], Long.parseLong(words[2]), Instant.parse(words[3])));
                default -> throw new IllegalArgumentException(line);
            }
        }
        return new Manifest(number, source, time, only, heights, directories, parts);
    }
}
