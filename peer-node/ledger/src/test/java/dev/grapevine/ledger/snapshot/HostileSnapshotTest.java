package dev.grapevine.ledger.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.RecordedChain;
import dev.grapevine.ledger.store.MemoryStateStore;
import dev.grapevine.proto.Hex;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Snapshots whose maker has put the right hashes beside wrong files. */
@Tag("full")
class HostileSnapshotTest {
    private static final int TRIES = Integer.getInteger("grapevine.snapshots", 60);
    private static final SignatureProvider PROVIDER = SignatureProvider.fastest();

    @TempDir
    Path folder;

    private final Map<String, ByteString> recorded = RecordedChain.snapshot();
    private final Random random = new Random(20261217);

    @Test
    void areLoadedOrRefusedWithAReasonWhateverIsInTheirFiles() throws IOException {
        List<String> names =
                recorded.keySet().stream().filter(name -> !name.startsWith("_")).toList();
        int refused = 0;
        for (int index = 0; index < TRIES; index++) {
            String name = names.get(index % names.size());
            write(name, altered(recorded.get(name).toByteArray()));
            try {
                SnapshotLoader.load(Snapshot.open(folder), new MemoryStateStore(), PROVIDER);
            } catch (InvalidSnapshotException e) {
                assertThat(e).hasMessageNotContaining("null");
                refused++;
            }
        }
        assertThat(refused).isPositive();
    }

    private byte[] altered(byte[] bytes) {
        int place = random.nextInt(bytes.length);
        if (random.nextInt(4) == 0) {
            return Arrays.copyOf(bytes, place);
        }
        bytes[place] = (byte) random.nextInt(256);
        return bytes;
    }

    private void write(String name, byte[] content) throws IOException {
        Map<String, ByteString> files = new TreeMap<>(recorded);
        files.put(name, ByteString.copyFrom(content));
        String before = hash(recorded.get(name));
        ByteString signable = recorded.get(SnapshotWriter.SIGNABLE);
        ByteString altered = replaced(signable, before, hash(files.get(name)));
        files.put(SnapshotWriter.SIGNABLE, altered);
        files.put(
                SnapshotWriter.ADDITIONAL,
                replaced(recorded.get(SnapshotWriter.ADDITIONAL), hash(signable), hash(altered)));
        for (Map.Entry<String, ByteString> file : files.entrySet()) {
            Files.write(folder.resolve(file.getKey()), file.getValue().toByteArray());
        }
    }

    private static String hash(ByteString content) {
        return Hex.of(Sha256.of(content));
    }

    private static ByteString replaced(ByteString text, String before, String after) {
        return ByteString.copyFrom(
                text.toString(StandardCharsets.UTF_8).replace(before, after), StandardCharsets.UTF_8);
    }
}
