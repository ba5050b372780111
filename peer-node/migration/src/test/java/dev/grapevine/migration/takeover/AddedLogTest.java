package dev.grapevine.migration.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Syncs;
import dev.grapevine.ledger.rocks.LogFile;
import dev.grapevine.proto.RecordedNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rows are added to a database that a Go peer has written. */
class AddedLogTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("added");

    @TempDir
    Path folder;

    private Path database;

    @BeforeEach
    void unpack() throws IOException {
        RecordedNetwork.unpack("go-peer/v3.1.5-restarted.zip", folder);
        database = folder.resolve("ledgersData/pvtdataStore");
    }

    @Test
    void batchesFollowAllEarlierWritesWhereverTheyEndInABlock() throws IOException {
        List<Long> earlier = new ArrayList<>();
        LevelDbFiles.read(database, entry -> earlier.add(entry.sequence()));
        assertThat(LevelDbFiles.lastSequence(database)).isGreaterThanOrEqualTo(Collections.max(earlier));

        for (int size = LogFile.BLOCK - 40; size < LogFile.BLOCK - 26; size++) {
            ByteString second = ByteString.copyFromUtf8("after " + size);
            try (AddedLog log = new AddedLog(database)) {
                log.add(Map.of(KEY, ByteString.copyFrom(new byte[size])));
                log.add(Map.of(KEY, second));
                log.commit();
            }
            assertThat(LevelDbFiles.current(database, KEY)).containsExactly(Map.entry(KEY, second));
        }
    }

    @Test
    void nothingIsLeftWithoutACommit() throws IOException {
        String[] before = database.toFile().list();

        try (AddedLog log = new AddedLog(database)) {
            log.add(Map.of(KEY, ByteString.copyFrom(new byte[100_000])));
        }

        assertThat(database.toFile().list()).containsExactlyInAnyOrder(before);
    }

    @Test
    void aCommitSyncsTheLogBeforeItHasItsNameAndThenTheDirectory() throws Exception {
        try (AddedLog log = new AddedLog(database)) {
            log.add(Map.of(KEY, KEY));

            assertThat(Syncs.during(database, log::commit)).containsExactly("grapevine-unfinished", "");
        }
    }
}
