package dev.grapevine.ledger.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.state.Height;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Header;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.peer.ChaincodeAction;
import org.hyperledger.fabric.protos.peer.ChaincodeActionPayload;
import org.hyperledger.fabric.protos.peer.ChaincodeInput;
import org.hyperledger.fabric.protos.peer.ChaincodeProposalPayload;
import org.hyperledger.fabric.protos.peer.ProposalResponsePayload;
import org.hyperledger.fabric.protos.peer.Transaction;
import org.hyperledger.fabric.protos.peer.TransactionAction;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TransactionReaderTest {
    private static final int MANY = 20_000;
    private static final ByteString SHORT = ByteString.copyFromUtf8("1");

    private static CommittedTransaction read(ByteString results, ByteString input, TxValidationCode code) {
        ChaincodeActionPayload.Builder payload = ChaincodeActionPayload.newBuilder()
                .setChaincodeProposalPayload(ChaincodeProposalPayload.newBuilder()
                        .setInput(nested(input, 3, 1))
                        .build()
                        .toByteString());
        payload.getActionBuilder()
                .setProposalResponsePayload(ProposalResponsePayload.newBuilder()
                        .setExtension(ChaincodeAction.newBuilder()
                                .setResults(results)
                                .build()
                                .toByteString())
                        .build()
                        .toByteString());
        ChannelHeader header = ChannelHeader.newBuilder()
                .setType(HeaderType.ENDORSER_TRANSACTION_VALUE)
                .setTxId("tx")
                .build();
        Transaction transaction = Transaction.newBuilder()
                .addActions(TransactionAction.newBuilder()
                        .setPayload(payload.build().toByteString()))
                .build();
        Envelope envelope = Envelope.newBuilder()
                .setPayload(Payload.newBuilder()
                        .setHeader(Header.newBuilder().setChannelHeader(header.toByteString()))
                        .setData(transaction.toByteString())
                        .build()
                        .toByteString())
                .build();
        return TransactionReader.read(envelope.toByteString(), new Height(1, 0), code);
    }

    /** Wraps bytes in fields of these numbers, the innermost first. */
    private static ByteString nested(ByteString value, int... numbers) {
        ByteString message = value;
        for (int number : numbers) {
            message = Fields.serialise(number, message);
        }
        return ByteString.copyFrom(message.toByteArray());
    }

    private static ByteString results(ChaincodeChanges... changes) {
        return ChaincodeChanges.together(changes).toByteString();
    }

    @ParameterizedTest
    @EnumSource(names = {"VALID", "MVCC_READ_CONFLICT", "ENDORSEMENT_POLICY_FAILURE"})
    void aTransactionHasAllOfItsShortReadsWritesAndArguments(TxValidationCode code) {
        ChaincodeChanges shop = ChaincodeChanges.of("shop");
        List<KeyRead> reads = new ArrayList<>();
        List<KeyWrite> writes = new ArrayList<>(List.of(new KeyWrite("bank", "gone", ByteString.EMPTY)));
        for (int index = 0; index < MANY; index++) {
            shop.read("k" + index, new Height(1, index)).write("k" + index, SHORT);
            reads.add(new KeyRead("shop", "k" + index, Optional.of(new Height(1, index))));
            writes.add(new KeyWrite("shop", "k" + index, SHORT));
        }
        List<ByteString> arguments = Collections.nCopies(70_000, SHORT);

        CommittedTransaction transaction = read(
                results(ChaincodeChanges.of("bank").delete("gone"), shop),
                ChaincodeInput.newBuilder().addAllArgs(arguments).build().toByteString(),
                code);

        assertThat(transaction.writes().size()).isEqualTo(writes.size());
        assertThat(transaction.writes()).isEqualTo(writes);
        assertThat(transaction.reads()).isEqualTo(reads);
        assertThat(transaction.arguments()).isEqualTo(arguments);
    }

    @Test
    void unknownFieldsThatOnlyGoAcceptsHideNoWrite() {
        ByteString groups = ByteString.fromHex("7b".repeat(200) + "7c".repeat(200));
        ByteString results = results(ChaincodeChanges.of("shop").write("a", SHORT));

        CommittedTransaction transaction = read(results.concat(groups), ByteString.EMPTY, TxValidationCode.VALID);

        assertThat(transaction.writes()).containsExactly(new KeyWrite("shop", "a", SHORT));
        assertThat(TransactionReader.readWriteSet(transaction.envelope()).toByteString())
                .isEqualTo(results);
    }

    @Test
    void ofARepeatedFieldTheLastCountsAsInValidation() {
        ByteString part = nested(ByteString.copyFromUtf8("first"), 1)
                .concat(nested(ByteString.copyFromUtf8("replaced"), 1, 3, 2))
                .concat(nested(ByteString.copyFromUtf8("key"), 1, 3, 2))
                .concat(nested(ByteString.copyFromUtf8("last"), 1));

        assertThat(read(nested(part, 2), ByteString.EMPTY, TxValidationCode.VALID)
                        .writes())
                .containsExactly(new KeyWrite("last", "key", ByteString.EMPTY));
    }

    @Test
    void aMalformedReadWriteSetIsEmpty() {
        ByteString results = results(ChaincodeChanges.of("shop").write("a", SHORT));

        for (ByteString flaw : List.of(ByteString.fromHex("12ff"), nested(ByteString.fromHex("ff"), 1, 3, 2, 2))) {
            CommittedTransaction transaction = read(results.concat(flaw), flaw, TxValidationCode.BAD_RWSET);

            assertThat(transaction.id()).isEqualTo("tx");
            assertThat(transaction.writes()).isEmpty();
            assertThat(transaction.arguments()).isEmpty();
        }
    }

    /** As objects, the writes of these transactions would exceed the heap of the tests. */
    @Test
    @Tag("slow")
    void millionsOfTinyWritesDoNotExhaustTheHeap() {
        int count = 4_000_000;
        ByteString garbage = nested(ByteString.fromHex("1a030a0161".repeat(count)), 2, 2);

        List<CommittedTransaction> held = new ArrayList<>();
        while (held.size() < 4) {
            held.add(read(garbage, ByteString.EMPTY, TxValidationCode.ENDORSEMENT_POLICY_FAILURE));
        }

        assertThat(held).allMatch(transaction -> transaction.writes().size() == count);
    }
}
