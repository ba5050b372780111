package dev.grapevine.migration.takeover;

import dev.grapevine.base.files.DurableFile;
import dev.grapevine.ledger.rocks.LedgerFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Records the height of a Go peer's chain at a rollback. Its blocks are not copied again, because the point of a rollback is to fetch them from
 * the network. That ends when the Go peer has run again and passed this height, since the network has then confirmed its whole chain.
 *
 * @param directory the channel's directory in {@code ledgers}
 */
record IgnoredBlocks(Path directory) {
    private DurableFile file() {
        return new DurableFile(LedgerFile.GO_HEIGHT_AT_ROLLBACK.in(directory));
    }

    /** Returns 0 if no height is recorded. */
    long height() throws IOException {
        String text = file().read()
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8).strip())
                .orElse("0");
        if (!text.matches("\\d{1,18}")) {
            throw new IOException(file() + " does not contain a height; write the Go peer's height into it");
        }
        return Long.parseLong(text);
    }

    void record(long height) throws IOException {
        file().replace(Long.toString(height).getBytes(StandardCharsets.UTF_8));
    }
}
