package dev.grapevine.cli.ledger;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.BAD_PROPOSAL_TXID;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.VALID;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.compose.TransactionDraft;
import dev.grapevine.proto.state.KeyChange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.hyperledger.fabric.protos.ledger.rwset.TxReadWriteSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class HistoryCommandTest {
    private static MemberFiles reader;
    private BlockServer peer;

    @BeforeAll
    static void makeAnIdentity(@TempDir Path directory) throws IOException {
        NetworkDescription network = NetworkDescription.local(directory.resolve("crypto"), 1, 1);
        network.generate();
        reader = network.user(1, "Admin");
    }

    @BeforeEach
    void start() throws IOException {
        peer = new BlockServer();
    }

    @AfterEach
    void stop() {
        peer.close();
    }

    private static ByteString transaction(SigningIdentity creator) {
        TransactionDraft draft = new TransactionDraft(
                HandmadeChannel.NAME, "shop", creator, copyFromUtf8("nonce"), TxReadWriteSet.getDefaultInstance());
        draft.channelHeader().setTxId("id");
        return draft.endorsedBy(List.of(HandmadeChannel.PEER1)).toByteString();
    }

    private CommandRun history() {
        return peer.run(reader, "ledger", "history", "-n", "shop", "apple");
    }

    private String[] columnsOfAChange(int index, String value) {
        return columnsOfAChange(index, copyFromUtf8(value));
    }

    private String[] columnsOfAChange(int index, ByteString value) {
        peer.changes.add(KeyChange.newBuilder()
                .setTransaction(index)
                .setTransactionId("id")
                .setValue(value)
                .build());
        CommandRun run = history();
        assertThat(run.out().lines()).as(run.err()).hasSize(1);
        return run.out().strip().split("\t", -1);
    }

    @Test
    void aWriterIsFoundWithoutFetchingItsBlock() {
        peer.commit(List.of(VALID), transaction(HandmadeChannel.CLIENT));

        assertThat(columnsOfAChange(0, "red")[5]).startsWith("Org1MSP CN=User1@");
        assertThat(peer.calls).containsExactly("GetHistoryForKey", "GetTransactionByID");
    }

    @Test
    void anInvalidTransactionThatClaimsTheIdFirstIsNotTheWriter() {
        peer.commit(
                List.of(BAD_PROPOSAL_TXID, VALID),
                transaction(HandmadeChannel.ADMIN2),
                transaction(HandmadeChannel.CLIENT));

        assertThat(columnsOfAChange(1, "red")[5]).startsWith("Org1MSP CN=User1@");
    }

    /** Go's JSON encoder escapes angle brackets in this way. */
    @Test
    void aJsonValueIsPrintedAsItIsStored() {
        peer.commit(List.of(VALID), transaction(HandmadeChannel.CLIENT));
        String json = "{\"size\":\"\\u003c 5\"}";

        assertThat(columnsOfAChange(0, json)[4]).isEqualTo(json);
    }

    @Test
    void aBinaryValueIsMarked() {
        peer.commit(List.of(VALID), transaction(HandmadeChannel.CLIENT));

        assertThat(columnsOfAChange(0, ByteString.fromHex("00ff"))[4]).isEqualTo("0x00ff");
    }

    @Test
    void aKeyWithoutChangesIsNamedOnStderr() {
        CommandRun run = history();

        assertThat(run.exitCode()).isZero();
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).contains("The peer has no history for the key apple");
    }

    @Test
    void aGoPeersRefusalPointsToTheExport() {
        peer.isGoPeer = true;

        CommandRun run = history();

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("Go peer", "ledger show --from 0 --json").doesNotContain("defined");
    }

    @Test
    void aValueCannotForgeAWriterOrAChange() {
        peer.commit(List.of(VALID), transaction(HandmadeChannel.CLIENT));

        assertThat(columnsOfAChange(0, "red\tOrg2MSP\r\napple")).hasSize(6).contains("red\\tOrg2MSP\\r\\napple");
    }
}
