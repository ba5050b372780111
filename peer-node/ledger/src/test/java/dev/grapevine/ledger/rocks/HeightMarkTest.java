package dev.grapevine.ledger.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HeightMarkTest {
    @Test
    void aMissingFileRecordsNothing(@TempDir Path channel) throws IOException {
        assertThat(new HeightMark(channel.resolve("chain")).read()).isEqualTo(new HeightMark.Durable(0, 0, 0, 0));
    }

    @Test
    void aFileThatCannotBeExaminedIsNotTakenForAMissingOne(@TempDir Path channel) throws IOException {
        Path chain = channel.resolve("chain");
        Path file = ChannelFolders.heightMark(chain);
        Files.createSymbolicLink(file, file);

        assertThatIOException().isThrownBy(new HeightMark(chain)::read).withMessageContaining(file.toString());
    }
}
