package dev.grapevine.ledger.compose;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.ClaimedTime;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.proto.ChannelId;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.peer.ApplicationPolicy;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;

/** A chaincode that is defined in a channel and runs nowhere. Safe from any thread. */
public final class DefinedChaincode {
    private static final int NONCE_BYTES = 24;
    private static final SecureRandom RANDOM = new SecureRandom();

    /** Fabric's default: usually a majority of the organisations. */
    private static final ApplicationPolicy CHANNEL_POLICY = ApplicationPolicy.newBuilder()
            .setChannelConfigPolicyReference("/Channel/Application/Endorsement")
            .build();

    private final ChannelId channel;
    private final String name;
    private final SigningIdentity client;
    private final List<SigningIdentity> endorsers;

    /**
     * @param client submits the transactions
     * @param endorsers sign them; for valid ones it takes peers of enough organisations
     */
    public DefinedChaincode(ChannelId channel, String name, SigningIdentity client, List<SigningIdentity> endorsers) {
        this.channel = channel;
        this.name = name;
        this.client = client;
        this.endorsers = List.copyOf(endorsers);
    }

    /** The transaction that defines it. Others are valid from the next block on. */
    public Envelope definition() {
        return transaction(
                DefinitionChanges.LIFECYCLE,
                DefinitionChanges.define(
                        name, 1, CHANNEL_POLICY.toByteString(), CollectionConfigPackage.getDefaultInstance()));
    }

    /** A transaction that is said to have done this. */
    public Envelope transaction(ChaincodeChanges changes) {
        return transaction(name, changes);
    }

    /** Begins with nothing done. */
    public ChaincodeChanges changes() {
        return ChaincodeChanges.of(name);
    }

    private Envelope transaction(String invoked, ChaincodeChanges changes) {
        byte[] nonce = new byte[NONCE_BYTES];
        RANDOM.nextBytes(nonce);
        TransactionDraft draft = new TransactionDraft(
                channel, invoked, client, ByteString.copyFrom(nonce), ChaincodeChanges.together(changes));

        draft.channelHeader().setTimestamp(ClaimedTime.toMessage(Instant.now()));
        return draft.endorsedBy(endorsers);
    }
}
