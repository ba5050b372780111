package dev.grapevine.services.deliver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.ledger.definition.Definitions;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.privatedata.MissingSet;
import dev.grapevine.ledger.pvtstore.ChannelPrivateData;
import dev.grapevine.ledger.simulator.Simulator;
import dev.grapevine.node.Await;
import dev.grapevine.proto.admin.AcceptLossResult;
import dev.grapevine.services.RecordedLedger;
import dev.grapevine.services.ServedChannel;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.hyperledger.fabric.protos.peer.DeliverResponse;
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
            Await.until("the wait is over", hold::isOver);
            assertThat(responses.hold(3, chain, CLIENT, () -> {})).isEmpty();
        }
    }

    @Test
    void aBlockThatLacksAWriteSetIsRefusedUntilTheLossIsAccepted(@TempDir Path folder) throws IOException {
        try (RecordedLedger ledger = RecordedLedger.withPrivateData(folder)) {
            ledger.commit(RecordedLedger.BLOCKS.size());
            ServedChannel channel = ledger.channels.find(RecordedLedger.NAME).orElseThrow();
            ChannelPrivateData data = channel.ledger().privateData().orElseThrow();
            DeliverChain chain = channel.forReadersOf("event/Block");
            long block = data.missing(null, 1000).stream()
                    .map(MissingSet::id)
                    .filter(set -> Definitions.isOfOrganisation(set.collection()))
                    .findFirst()
                    .orElseThrow()
                    .block();
            Await.until(
                    "the scan has ended", () -> !channel.ledger().conditions().has(Condition.SCANNING));
            Clock later = Clock.offset(Clock.systemUTC(), Duration.ofSeconds(15));
            PrivateDataResponses patient = new PrivateDataResponses(later, Duration.ofHours(1), true);
            PrivateDataResponses impatient = new PrivateDataResponses(later, Duration.ofSeconds(14), true);
            DeliverResponse common = patient.block(RecordedLedger.BLOCKS.get((int) block));
            AtomicBoolean woken = new AtomicBoolean();

            DeliverService.Hold hold =
                    patient.hold(block, chain, CLIENT, () -> woken.set(true)).orElseThrow();
            assertThat(hold.isOver()).isFalse();
            assertThat(impatient.hold(block, chain, CLIENT, () -> {})).isEmpty();
            assertThatThrownBy(() -> impatient.forClient(common, block, chain, CLIENT))
                    .isInstanceOf(ReadRefusedException.class)
                    .hasMessageStartingWith(Simulator.NOT_AVAILABLE);
            assertThat(new PrivateDataResponses(later, Duration.ZERO, false).forClient(common, block, chain, CLIENT))
                    .as("for a client that may not have the write set")
                    .isEqualTo(common);

            AcceptLossResult unused = data.remedies().acceptLoss(Optional.empty());
            assertThat(woken).isTrue();
            assertThat(hold.isOver()).isTrue();
            assertThat(impatient.forClient(common, block, chain, CLIENT)).isEqualTo(common);
            hold.close();
        }
    }

    /** Until the import has ended, a block whose write sets the Go peer has cannot be told from a block whose write sets nobody has. */
    @Test
    void aBlockIsHeldBackUntilTheGoPeersPrivateDataIsImported(@TempDir Path folder) throws IOException {
        try (RecordedLedger ledger = RecordedLedger.withPrivateData(folder)) {
            ledger.commit(4);
            ServedChannel channel = ledger.channels.find(RecordedLedger.NAME).orElseThrow();
            channel.ledger().conditions().raise(Condition.IMPORTING, "by this test");
            Await.until(
                    "the scan has ended", () -> !channel.ledger().conditions().has(Condition.SCANNING));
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
