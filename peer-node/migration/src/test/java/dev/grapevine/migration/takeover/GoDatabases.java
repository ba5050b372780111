package dev.grapevine.migration.takeover;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.rocks.LogFile;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** Writes and reads a Go peer's databases for the tests of other packages. */
public final class GoDatabases {
    private GoDatabases() {}

    /** Writes the manifest of a database whose entries have all been deleted and compacted away. */
    public static void writeManifest(Path file, long lastSequence) throws IOException {
        byte[] edit = new byte[1 + CodedOutputStream.computeUInt64SizeNoTag(lastSequence)];
        CodedOutputStream fields = CodedOutputStream.newInstance(edit);
        fields.writeUInt32NoTag(4);
        fields.writeUInt64NoTag(lastSequence);
        Files.write(file, LogFile.frame(edit, 0));
    }

    public static void writePrivateDataStore(Path directory, Map<ByteString, ByteString> rows) throws IOException {
        LevelDbLog.write(directory.resolve("ledgersData/pvtdataStore"), rows);
    }

    public static void writeConfigHistory(Path directory, Map<ByteString, ByteString> rows) throws IOException {
        LevelDbLog.write(directory.resolve("ledgersData/configHistory"), rows);
    }

    public static List<PrivateWriteSet> uncommitted(Path directory, ChannelId channel) throws IOException {
        List<PrivateWriteSet> sets = new ArrayList<>();
        new GoPeerFolder(directory).readUncommittedSets(channel, sets::add, LogFile.DamageHandler.FAIL);
        return sets;
    }

    public static Map<ByteString, ByteString> rows(Path database) throws IOException {
        return LevelDbFiles.current(database, ByteString.EMPTY);
    }

    public static void add(Path database, Map<ByteString, ByteString> rows) throws IOException {
        try (AddedLog log = new AddedLog(database)) {
            log.add(rows);
            log.commit();
        }
    }

    public static long firstSequence(Path database) throws IOException {
        List<Long> sequences = new ArrayList<>();
        LevelDbFiles.read(database, entry -> sequences.add(entry.sequence()));
        return Collections.min(sequences);
    }
}
