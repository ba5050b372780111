package dev.grapevine.base;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.lang.ref.Reference;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;

/** Asks the JDK and the kernel what has been synced. A killed process cannot show that, because the page cache outlives it. */
public final class Syncs {
    private static final Path MAPPINGS = Path.of("/proc/self/smaps");
    private static final Pattern DIRTY = Pattern.compile("_Dirty: +[1-9]");

    private Syncs() {}

    /** An action that writes files. */
    public interface Writing {
        void run() throws Exception;
    }

    /** Returns the files and directories below a root that a {@code FileChannel} has synced during an action, in order. The root is {@code ""}. */
    public static List<String> during(Path root, Writing action) throws Exception {
        assumeTrue(File.separatorChar == '/', "Java cannot sync a directory on Windows");
        Path events = Files.createTempFile("syncs", ".jfr");
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            action.run();
            recording.dump(events);
            return RecordingFile.readAllEvents(events).stream()
                    .sorted(Comparator.comparing(RecordedEvent::getStartTime))
                    .map(sync -> Path.of(String.valueOf(sync.getString("path"))))
                    .filter(path -> path.startsWith(root))
                    .map(path -> root.relativize(path).toString())
                    .toList();
        } finally {
            Files.delete(events);
        }
    }

    /**
     * Returns the files below a root that have pages which a power cut would lose, also if native code has written them. It skips the test where
     * Linux does not tell, as on tmpfs.
     *
     * @param names a regular expression, which must match the name of some file with content
     */
    public static List<Path> unsynced(Path root, String names) throws IOException {
        boolean isShown = false;
        // The kernel may write a page back at any time, also the probe's.
        for (int probe = 0; probe < 3 && !isShown && Files.isReadable(MAPPINGS); probe++) {
            isShown = showsSyncs(root);
        }
        assumeTrue(isShown, "this file system does not show its dirty pages");
        List<Path> files;
        try (Stream<Path> all = Files.find(
                root, Integer.MAX_VALUE, (file, attributes) -> attributes.isRegularFile() && attributes.size() > 0)) {
            files = all.filter(file -> String.valueOf(file.getFileName()).matches(names))
                    .toList();
        }
        if (files.isEmpty()) {
            throw new AssertionError("no file '" + names + "' in " + root + " has any content");
        }
        List<Path> dirty = new ArrayList<>();
        for (Path file : files) {
            if (isDirty(file)) {
                dirty.add(file);
            }
        }
        return dirty;
    }

    private static boolean showsSyncs(Path directory) throws IOException {
        Path probe = Files.createTempFile(directory, "probe", "");
        try (FileChannel channel = FileChannel.open(probe, StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.allocate(1));
            boolean wasDirty = isDirty(probe);
            channel.force(true);
            return wasDirty && !isDirty(probe);
        } finally {
            Files.delete(probe);
        }
    }

    /** Linux counts the dirty pages of a mapped file, whoever has written them. */
    private static boolean isDirty(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            MappedByteBuffer pages = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size())
                    .load();
            String mappings;
            try {
                mappings = new String(Files.readAllBytes(MAPPINGS), StandardCharsets.UTF_8);
            } finally {
                Reference.reachabilityFence(pages);
            }
            return Pattern.compile(Pattern.quote(" " + file.toRealPath() + "\n") + "(?s).*?VmFlags")
                    .matcher(mappings)
                    .results()
                    .anyMatch(mapping -> DIRTY.matcher(mapping.group()).find());
        }
    }
}
