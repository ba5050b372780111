package dev.grapevine.ledger.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.RecordedChain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class SnapshotWriterTest {
    @Test
    void writesTheFilesOfTheGoPeerByteForByte(@TempDir Path folder) throws IOException {
        String hash = RecordedChain.replayed().replay().snapshot(folder);

        assertThat(files(folder)).isEqualTo(RecordedChain.snapshot());
        assertThat(RecordedChain.snapshot().get(SnapshotWriter.ADDITIONAL).toStringUtf8())
                .contains(hash);
    }

    private static Map<String, ByteString> files(Path folder) throws IOException {
        Map<String, ByteString> files = new TreeMap<>();
        try (Stream<Path> all = Files.list(folder)) {
            for (Path file : all.toList()) {
                files.put(file.getFileName().toString(), ByteString.copyFrom(Files.readAllBytes(file)));
            }
        }
        return files;
    }
}
