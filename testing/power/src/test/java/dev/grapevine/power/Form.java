package dev.grapevine.power;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** How thorough the test is. Of the cuts whose files have the same digest, only the first is checked. It has the least of the ignored files. */
enum Form {
    SHORT(1, Ignored.ROCKSDB + "|" + Ignored.DRAFTS),
    LONG(2, Ignored.ROCKSDB);

    private static final class Ignored {
        /** RocksDB reads a table only once the manifest names it, and never reads its options or its diagnostic log. */
        static final String ROCKSDB = ".*/(\\d+\\.(sst|blob|dbtmp)|OPTIONS-[^/]*|LOG[^/]*)";

        /** A start deletes these directories. Their content is checked once they have been renamed. */
        static final String DRAFTS = ".*/(ledgers/_[^/]*|snapshots/temp)/.*";
    }

    /** The number of cuts in a row, each during the recovery from the last. */
    final int rounds;

    private final Pattern ignored;

    Form(int rounds, String ignored) {
        this.rounds = rounds;
        this.ignored = Pattern.compile(ignored);
    }

    ByteString digest(Path root) throws IOException {
        List<ByteString> parts = new ArrayList<>();
        for (Path entry : Tree.entries(root).keySet()) {
            if (!entry.equals(root.resolve(Disk.TICK))
                    && !ignored.matcher(entry.toString()).matches()) {
                parts.add(ByteString.copyFromUtf8(entry.toString()));
                parts.add(Sha256.of(Tree.content(entry)));
            }
        }
        return Sha256.of(parts);
    }
}
