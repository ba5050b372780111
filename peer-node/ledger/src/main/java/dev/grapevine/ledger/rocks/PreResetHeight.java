package dev.grapevine.ledger.rocks;

import dev.grapevine.base.files.DurableDirectories;
import dev.grapevine.base.files.DurableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The height that a chain had before a rollback, a reset or a restore, in a file with Fabric's name and content. The peer endorses nothing until the chain
 * has that height again, or until an operator deletes the file because the blocks will never return.
 *
 * <p>A restore without the earlier ledger cannot know that height. The number then begins with the digit 0, and is only a lower bound.
 *
 * @param directory the channel's directory, which may be a Go peer's
 */
public record PreResetHeight(Path directory) {
    private DurableFile file() {
        return new DurableFile(LedgerFile.PRE_RESET_HEIGHT.in(directory));
    }

    /** Returns 0 if no height is recorded. */
    public long read() throws IOException {
        return text().map(Long::parseLong).orElse(0L);
    }

    /** Whether the chain may have been higher than the recorded height, so that it must also catch up with another node. */
    public boolean isOpenEnded() throws IOException {
        return text().filter(text -> text.startsWith("0")).isPresent();
    }

    private Optional<String> text() throws IOException {
        Optional<String> text = file().read().map(bytes -> new String(bytes, StandardCharsets.UTF_8).strip());
        if (text.isPresent() && !text.get().matches("\\d{1,18}")) {
            throw new IOException(file() + " does not contain a height; write the height before the rollback into it");
        }
        return text;
    }

    /** Records a height durably, unless a greater one is recorded. */
    public void raise(long height) throws IOException {
        if (height > read()) {
            write(height, isOpenEnded());
        }
    }

    /** Replaces the record durably. The file is deleted if there is nothing to wait for. */
    public void write(long height, boolean isOpenEnded) throws IOException {
        if (height == 0 && !isOpenEnded) {
            delete();
        } else {
            file().replace(((isOpenEnded && height > 0 ? "0" : "") + height).getBytes(StandardCharsets.UTF_8));
        }
    }

    public void delete() throws IOException {
        DurableDirectories.delete(file().path());
    }
}
