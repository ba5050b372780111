package dev.grapevine.services.deliver;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.services.RecordedLedger;
import dev.grapevine.services.ServedChannel;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivateDataResponsesTest {
    private static final SignedData CLIENT = new SignedData(ByteString.EMPTY, ByteString.EMPTY, ByteString.EMPTY);

    /** The state lags during a rebuild. Even without patience the block waits, since its members are not known yet. */
    @Test
    void aBlockIsHeldBackUntilTheStateHasReachedIt(@TempDir Path folder) throws IOException {
        try (RecordedLedger ledger = RecordedLedger.withPrivateData(folder)) {
            DeliverChain chain =
                    ledger.channels.find(RecordedLedger.NAME).orElseThrow().forReadersOf("event/Block");
            PrivateDataResponses responses = new PrivateDataResponses(Clock.systemUTC(), Duration.ZERO, false);
            DeliverService.Hold hold =
                    responses.hold(3, chain, CLIENT, () -> {}).orElseThrow();

            ledger.commit(3);
            assertThat(hold.isOver()).isFalse();

            ledger.commit(4);
            assertThat(hold.isOver()).isTrue();
            assertThat(responses.hold(3, chain, CLIENT, () -> {})).isEmpty();
        }
    }

    /** Until the import has ended, a block whose write sets the Go peer has cannot be told from a block whose write sets nobody has. */
    @Test
    void aBlockIsHeldBackUntilTheGoPeersPrivateDataIsImported(@TempDir Path folder) throws IOException {
        try (RecordedLedger ledger = RecordedLedger.withPrivateData(folder)) {
            ledger.commit(4);
            ServedChannel channel = ledger.channels.find(RecordedLedger.NAME).orElseThrow();
            channel.ledger().conditions().raise(Condition.IMPORTING, "by this test");
            AtomicBoolean woken = new AtomicBoolean();

            DeliverService.Hold hold = new PrivateDataResponses(Clock.systemUTC(), Duration.ZERO, false)
                    .hold(3, channel.forReadersOf("event/Block"), CLIENT, () -> woken.set(true))
                    .orElseThrow();
            assertThat(hold.isOver()).isFalse();

            channel.ledger().conditions().clear(Condition.IMPORTING);
            woken.set(false);
            channel.ledger().privateData().orElseThrow().announceImport();
            assertThat(hold.isOver()).isTrue();
            assertThat(woken).isTrue();
        }
    }
}
