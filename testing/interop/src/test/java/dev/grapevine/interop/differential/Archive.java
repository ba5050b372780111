package dev.grapevine.interop.differential;

import dev.grapevine.interop.lab.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The subject's archive, and the faults that it meets while the subject is stopped. */
final class Archive {
    private static final String KEY = "ledger.retention.archiveDir";

    private final Peer peer;
    private final Path root;
    private final Path saved;
    private boolean isConfigured;

    Archive(Peer peer) {
        this.peer = peer;
        this.root = peer.directory.resolve("archive");
        this.saved = peer.directory.resolve("saved-archive");
    }

    boolean isConfigured() {
        return isConfigured;
    }

    /** Configures an empty archive for the next start. */
    void create() throws IOException {
        Folders.delete(root);
        configure(true);
    }

    private void configure(boolean isSet) throws IOException {
        isConfigured = isSet;
        peer.configure(KEY, isSet ? root.toString() : "");
    }

    /**
     * Brings a step's fault about, and describes it.
     *
     * @param needed a block that the subject has only in the archive
     */
    String spoil(Step step, long needed, RandomGenerator random) throws IOException {
        Folders.delete(saved);
        Folders.copy(root, saved);
        switch (step) {
            case ARCHIVE_LEFT_OUT -> {
                configure(false);
                return "the archive's key is left out";
            }
            case ARCHIVE_LOST -> {
                Folders.delete(root);
                return "the archive is gone";
            }
            case ARCHIVE_SWAPPED -> {
                for (Path identity : files("\\w{16}-\\d+-\\w{64}.*")) {
                    Files.move(
                            identity,
                            identity.resolveSibling(HexFormat.of().toHexDigits(random.nextLong())
                                    + name(identity).substring(16)));
                }
                return "another archive of the chain is in its place"
                        + (random.nextBoolean() ? "" : ", and " + damage(needed, random));
            }
            default -> {
                return damage(needed, random);
            }
        }
    }

    private String damage(long block, RandomGenerator random) throws IOException {
        boolean deletes = random.nextBoolean();
        for (Path segment : files(".*\\.segment")) {
            String[] range = name(segment).split("-", 3);
            if (block < Long.parseLong(range[0]) || block > Long.parseLong(range[1])) {
                continue;
            }
            if (deletes) {
                Files.delete(segment);
            } else {
                // No block is this small.
                Files.write(segment, Arrays.copyOf(Files.readAllBytes(segment), random.nextInt(500)));
            }
        }
        return "the segments with block " + block + " are " + (deletes ? "deleted" : "truncated");
    }

    /** Undoes the last fault. */
    void restore() throws IOException {
        create();
        Files.move(saved, root);
    }

    private List<Path> files(String pattern) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            return all.filter(file -> name(file).matches(pattern)).sorted().toList();
        }
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }
}
