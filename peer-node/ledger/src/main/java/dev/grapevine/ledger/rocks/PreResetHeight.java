package dev.grapevine.ledger.rocks;

import dev.grapevine.proto.DurableFile;
import dev.grapevine.proto.files.DurableDirectories;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * The height that a chain had before a rollback or a reset, in a file with Fabric's name and content. The peer endorses nothing until the chain
 * has that height again, or until an operator deletes the file because the blocks will never return.
 *
 * @param directory the channel's directory, which may be a Go peer's
 */
public record PreResetHeight(Path directory) {
    private DurableFile file() {
        return new DurableFile(LedgerFile.PRE_RESET_HEIGHT.in(directory));
    }

    /** Returns 0 if no height is recorded. */
    public long read() throws IOException {
        String text = file().read()
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8).strip())
                .orElse("0");
        if (!text.matches("\\d{1,18}")) {
            throw new IOException(file() + " does not contain a height; write the height before the rollback into it");
        }
        return Long.parseLong(text);
    }

    /** Records a height durably, unless a greater one is recorded. */
    public void raise(long height) throws IOException {
        if (height > read()) {
            file().replace(Long.toString(height).getBytes(StandardCharsets.UTF_8));
        }
    }

    public void delete() throws IOException {
        DurableDirectories.delete(file().path());
    }
}
