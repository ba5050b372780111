package dev.grapevine.ledger;

import static dev.grapevine.ledger.HandmadeChannel.OTHER_PEER1;
import static dev.grapevine.ledger.HandmadeChannel.PEER1;
import static dev.grapevine.ledger.TabledRules.RULES;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.TransactionDraft;
import dev.grapevine.ledger.endorsement.Signer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.peer.ChaincodeEndorsedAction;
import org.hyperledger.fabric.protos.peer.Endorsement;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.Test;

/** A batch does no work for a signature that cannot affect its transaction's code. */
class SignatureCostTest {
    /** Trying the tables on so many invalid signatures would suspend them for all keys. */
    private static final int FLOOD = 7_000;

    private final HandmadeChannel channel = new HandmadeChannel();
    private final TransactionDraft draft = channel.draft("shop", ChaincodeChanges.of("shop"));
    private final Endorsement good = signing(draft.response().concat(PEER1.serialized()));
    private final Endorsement bad = signing(ByteString.EMPTY);

    @Test
    void theEndorsersOfATransactionWithABadCreatorSignatureAreNotRead() {
        Envelope forged = draft.endorsedBy(List.of(OTHER_PEER1)).toBuilder()
                .setSignature(PEER1.sign(ByteString.EMPTY))
                .build();
        ChannelRules rules = RULES;
        int keys = TabledRules.PROVIDER.keys.get();

        assertThat(TabledRules.examine(rules, List.of(forged)).get(0).fault().code())
                .isEqualTo(TxValidationCode.BAD_CREATOR_SIGNATURE);
        assertThat(TabledRules.PROVIDER.keys).hasValue(keys);
    }

    @Test
    void theFurtherSignaturesOfAnEndorserWithAGoodOneAreNotTried() {
        List<Endorsement> flood = new ArrayList<>(Collections.nCopies(FLOOD, bad));
        flood.add(0, good);

        assertThat(endorsers(flood)).hasSize(1);
        assertThat(TabledRules.needsNoProvider(RULES, channel.endorsed("shop", ChaincodeChanges.of("shop"))))
                .isTrue();
    }

    @Test
    void theFurtherSignaturesOfAnEndorserWithABadOneAreVerified() {
        assertThat(endorsers(List.of(bad, bad, good, good))).hasSize(1);
        assertThat(endorsers(List.of(bad, bad))).isEmpty();
    }

    private static Endorsement signing(ByteString message) {
        return Endorsement.newBuilder()
                .setEndorser(PEER1.serialized())
                .setSignature(PEER1.sign(message))
                .build();
    }

    private List<Signer> endorsers(List<Endorsement> endorsements) {
        Envelope transaction = draft.submitted(ChaincodeEndorsedAction.newBuilder()
                .setProposalResponsePayload(draft.response())
                .addAllEndorsements(endorsements)
                .build());
        return TabledRules.examine(RULES, List.of(transaction)).get(0).endorsers();
    }
}
