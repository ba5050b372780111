package dev.grapevine.ledger;

import static dev.grapevine.ledger.HandmadeChannel.MAJORITY;
import static dev.grapevine.ledger.HandmadeChannel.PEER1;
import static dev.grapevine.ledger.HandmadeChannel.PEER2;
import static dev.grapevine.ledger.Policies.collection;
import static dev.grapevine.ledger.Policies.memberOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.TransactionDraft;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.assertj.core.groups.Tuple;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.RangeQueryInfo;
import org.hyperledger.fabric.protos.peer.ChaincodeActionPayload;
import org.hyperledger.fabric.protos.peer.Transaction;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Any bytes of a transaction lead to a code. */
@Tag("full")
class MutationTest {
    /** More find more: {@code -Dgrapevine.mutations=100000}. */
    private static final int ROUNDS = Integer.getInteger("grapevine.mutations", 300);

    private final Random random = new Random(20261217);
    private final HandmadeChannel channel =
            new HandmadeChannel().with("shop", MAJORITY, Policies.collections(collection("secret")));

    private ByteString mutated(ByteString original) {
        byte[] bytes = original.toByteArray();
        int at = random.nextInt(bytes.length);
        return switch (random.nextInt(4)) {
            case 0 -> {
                bytes[at] = (byte) random.nextInt();
                yield ByteString.copyFrom(bytes);
            }
            case 1 -> {
                bytes[at] ^= (byte) (1 << random.nextInt(Byte.SIZE));
                yield ByteString.copyFrom(bytes);
            }
            case 2 -> original.substring(0, at).concat(original.substring(at + 1));
            default ->
                original.substring(0, at)
                        .concat(original.substring(random.nextInt(bytes.length)))
                        .concat(original.substring(at));
        };
    }

    private TransactionDraft draft() {
        ChaincodeChanges changes = ChaincodeChanges.of("shop")
                .read("missing", null)
                .write("key" + random.nextInt(10), "value")
                .setPolicy("key" + random.nextInt(10), Policies.keyPolicy(memberOf("Org1MSP")))
                .writePrivate("secret", "key", "value");
        changes.keys()
                .addRangeQueriesInfo(
                        RangeQueryInfo.newBuilder().setStartKey("x").setItrExhausted(true));
        return channel.draft("shop", changes);
    }

    /** A transaction with one change in one of its layers, signed over that change. */
    private Envelope transaction() throws Exception {
        TransactionDraft draft = draft();
        List<dev.grapevine.crypto.sign.SigningIdentity> endorsers = List.of(PEER1, PEER2);
        switch (random.nextInt(6)) {
            case 0 -> draft.action().setResults(mutated(draft.action().getResults()));
            case 1 ->
                draft.channelHeader().setExtension(mutated(draft.channelHeader().getExtension()));
            case 2 -> {
                return draft.submitted(mutated(data(draft.endorsedBy(endorsers))));
            }
            case 3 -> {
                Transaction whole = Transaction.parseFrom(data(draft.endorsedBy(endorsers)));
                ChaincodeActionPayload payload =
                        ChaincodeActionPayload.parseFrom(whole.getActions(0).getPayload());
                return draft.submitted(payload.getAction().toBuilder()
                        .setProposalResponsePayload(mutated(draft.response()))
                        .build());
            }
            case 4 -> draft.action().setEvents(mutated(draft.channelHeader().getExtension()));
            default -> {
                Envelope whole = draft.endorsedBy(endorsers);
                return whole.toBuilder().setPayload(mutated(whole.getPayload())).build();
            }
        }
        return draft.endorsedBy(endorsers);
    }

    private static ByteString data(Envelope transaction) throws Exception {
        return Payload.parseFrom(transaction.getPayload()).getData();
    }

    @Test
    void findsACodeForEveryTransactionThatClientsCanMake() throws Exception {
        Set<TxValidationCode> seen = EnumSet.noneOf(TxValidationCode.class);
        for (int round = 0; round < ROUNDS; round++) {
            seen.addAll(channel.codes(transaction(), draft().endorsedBy(List.of(PEER1, PEER2))));
        }

        assertThat(seen)
                .contains(TxValidationCode.VALID, TxValidationCode.BAD_RWSET, TxValidationCode.BAD_HEADER_EXTENSION)
                .doesNotContain(TxValidationCode.NOT_VALIDATED, TxValidationCode.UNRECOGNIZED);
    }

    @Test
    void signatureTablesChangeNeitherFaultsNorEndorsers() throws Exception {
        List<Envelope> transactions = new ArrayList<>();
        while (transactions.size() < ROUNDS) {
            transactions.add(transaction());
        }
        ChannelRules withoutTables = TabledRules.rulesWith(CountingProvider.withoutTables());

        assertThat(findings(TabledRules.RULES, transactions)).isEqualTo(findings(withoutTables, transactions));
    }

    private static List<Tuple> findings(ChannelRules rules, List<Envelope> transactions) {
        return TabledRules.examine(rules, transactions).stream()
                .map(examined -> Tuple.tuple(examined.fault(), examined.endorsers()))
                .toList();
    }
}
