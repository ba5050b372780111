package dev.grapevine.ledger.statedb;

import static dev.grapevine.ledger.HandmadeChannel.PEER1;
import static dev.grapevine.ledger.HandmadeChannel.PEER2;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.BAD_PROPOSAL_TXID;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.DUPLICATE_TXID;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.ENDORSEMENT_POLICY_FAILURE;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.VALID;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.TransactionPosition;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.TransactionDraft;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.ledger.state.StateDatabase;
import java.nio.file.Path;
import java.util.List;
import org.hyperledger.fabric.protos.common.Envelope;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The index keeps the first position of a transaction ID when blocks are validated and stored in one step. Block 1 defines the chaincode. */
class RepeatedIdTest {
    private BlockStore blocks;
    private HandmadeChannel channel;
    private TransactionDraft draft;

    @BeforeEach
    void open(@TempDir Path folder) {
        blocks = BlockStore.open(HandmadeChannel.NAME, folder.resolve("chain"));
        channel = new HandmadeChannel(new RocksStateStore(blocks), StateDatabase.LEVELDB).with("shop");
        draft = channel.draft("shop", ChaincodeChanges.of("shop"));
    }

    @AfterEach
    void close() {
        blocks.close();
    }

    private static ByteString id(Envelope transaction) {
        return TransactionParser.id(transaction.toByteString());
    }

    @Test
    void anInvalidTransactionKeepsItsPositionAgainstRepetitionsInItsOwnBlockAndInALaterOne() {
        Envelope endorsed = draft.endorsedBy(List.of(PEER1, PEER2));

        assertThat(channel.codes(draft.endorsedBy(List.of()), endorsed))
                .containsExactly(ENDORSEMENT_POLICY_FAILURE, VALID);
        assertThat(blocks.positionOf(id(endorsed))).contains(new TransactionPosition(2, 0));

        assertThat(channel.codes(endorsed)).containsExactly(DUPLICATE_TXID);
        assertThat(blocks.positionOf(id(endorsed))).contains(new TransactionPosition(2, 0));
    }

    @Test
    void aValidConfigurationDoesNotTakeThePositionOfAnEarlierTransactionWithItsId() {
        Envelope configuration = channel.configuration(group -> group.toBuilder()
                .putGroups(
                        "Application",
                        group.getGroupsOrThrow("Application").toBuilder()
                                .removeGroups("Two")
                                .build())
                .build());
        draft.channelHeader().setTxIdBytes(id(configuration));

        assertThat(channel.codes(draft.endorsedBy(List.of()))).containsExactly(BAD_PROPOSAL_TXID);
        assertThat(channel.codes(configuration)).containsExactly(VALID);

        assertThat(blocks.positionOf(id(configuration))).contains(new TransactionPosition(2, 0));
    }
}
