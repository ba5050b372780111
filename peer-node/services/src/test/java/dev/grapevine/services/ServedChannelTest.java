package dev.grapevine.services;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServedChannelTest {
    @Test
    void aTransactionThatAnApplicationKeepsDoesNotHoldItsBlock(@TempDir Path folder) throws IOException {
        try (RecordedLedger ledger = new RecordedLedger(folder)) {
            ledger.commit(2);
            ServedChannel channel = ledger.channels.require(RecordedLedger.NAME);

            ByteString kept = channel.block(1).join().orElseThrow().getData().getData(0);

            // Protobuf has one class for an array of its own, and others for slices.
            assertThat(kept).hasSameClassAs(ByteString.copyFromUtf8("a copy"));
        }
    }
}
