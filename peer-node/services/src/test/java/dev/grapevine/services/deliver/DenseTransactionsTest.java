package dev.grapevine.services.deliver;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.access.TransactionReader;
import dev.grapevine.services.TestBlocks;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockMetadata;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.peer.ChaincodeAction;
import org.hyperledger.fabric.protos.peer.ChaincodeActionPayload;
import org.hyperledger.fabric.protos.peer.ChaincodeEvent;
import org.hyperledger.fabric.protos.peer.FilteredBlock;
import org.hyperledger.fabric.protos.peer.FilteredChaincodeAction;
import org.hyperledger.fabric.protos.peer.ProposalResponsePayload;
import org.hyperledger.fabric.protos.peer.Transaction;
import org.hyperledger.fabric.protos.peer.TransactionAction;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Event streams show what the validator has read, however dense or odd the encoding of a transaction is. */
class DenseTransactionsTest {
    private static final ChaincodeEvent EVENT = ChaincodeEvent.newBuilder()
            .setChaincodeId("shop")
            .setTxId("tx")
            .setEventName("sold")
            .build();

    /** Many unknown fields, and unknown groups that are nested more deeply than Java's parser allows. Go accepts both. */
    static Stream<Named<ByteString>> paddings() {
        return Stream.of(
                Named.of("unknown fields", ByteString.fromHex("7801".repeat(20_000))),
                Named.of("nested groups", ByteString.fromHex("7b".repeat(200) + "7c".repeat(200))));
    }

    private static Block block(ByteString data, ByteString padding, TxValidationCode code) {
        ByteString entry = TestBlocks.transaction("tx", HeaderType.ENDORSER_TRANSACTION, data);
        return TestBlocks.block(3, entry.concat(padding)).toBuilder()
                .setMetadata(BlockMetadata.newBuilder()
                        .addAllMetadata(List.of(ByteString.EMPTY, ByteString.EMPTY, ByteString.copyFrom(new byte[] {
                            (byte) code.getNumber()
                        }))))
                .build();
    }

    private static ByteString transaction(ByteString padding) {
        ChaincodeAction action = ChaincodeAction.newBuilder()
                .setEvents(EVENT.toByteString().concat(padding))
                .build();
        ChaincodeActionPayload.Builder payload = ChaincodeActionPayload.newBuilder();
        payload.getActionBuilder()
                .setProposalResponsePayload(ProposalResponsePayload.newBuilder()
                        .setExtension(action.toByteString().concat(padding))
                        .build()
                        .toByteString()
                        .concat(padding));
        return Transaction.newBuilder()
                .addActions(TransactionAction.newBuilder()
                        .setPayload(payload.build().toByteString().concat(padding)))
                .build()
                .toByteString()
                .concat(padding);
    }

    @ParameterizedTest
    @MethodSource("paddings")
    void aValidTransactionKeepsItsEvent(ByteString padding) {
        Block block = block(transaction(padding), padding, TxValidationCode.VALID);

        assertThat(FilteredBlocks.of(block).getFilteredTransactionsList())
                .singleElement()
                .satisfies(
                        filtered -> assertThat(filtered.getTransactionActions().getChaincodeActionsList())
                                .extracting(FilteredChaincodeAction::getChaincodeEvent)
                                .containsExactly(EVENT));
        assertThat(TransactionReader.events(block, 0))
                .singleElement()
                .satisfies(event -> assertThat(event.name()).isEqualTo("sold"));
    }

    @Test
    void anInvalidTransactionWithCountlessActionsStaysSmall() {
        ByteString actions = ByteString.copyFrom(Collections.nCopies(500_000, transaction(ByteString.EMPTY)));

        FilteredBlock filtered =
                FilteredBlocks.of(block(actions, ByteString.EMPTY, TxValidationCode.INVALID_ENDORSER_TRANSACTION));

        assertThat(filtered.getFilteredTransactions(0).getTxid()).isEqualTo("tx");
        assertThat(filtered.getSerializedSize()).isLessThan(10_000);
    }
}
