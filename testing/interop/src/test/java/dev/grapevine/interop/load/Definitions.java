package dev.grapevine.interop.load;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.DefinitionChanges;
import java.util.List;
import java.util.Random;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;
import org.hyperledger.fabric.protos.peer.ApplicationPolicy;
import org.hyperledger.fabric.protos.peer.CollectionConfig;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.hyperledger.fabric.protos.peer.CollectionPolicyConfig;
import org.hyperledger.fabric.protos.peer.StaticCollectionConfig;

/** Random definitions of chaincodes, all with the same collections, and the policies in them. */
final class Definitions {
    /** Collections that are defined. Keys of the last one expire. */
    static final List<String> COLLECTIONS = List.of("shared", "guarded", "brief");

    private static final int BLOCKS_TO_LIVE = 3;

    private Definitions() {}

    /** The next definition of a chaincode. */
    static ChaincodeChanges next(String chaincode, long sequence, Random random) {
        ApplicationPolicy policy = random.nextInt(3) > 0
                ? ApplicationPolicy.newBuilder()
                        .setChannelConfigPolicyReference("/Channel/Application/Endorsement")
                        .build()
                : of(signatures(random));
        return DefinitionChanges.define(chaincode, sequence, policy.toByteString(), collections(random));
    }

    private static CollectionConfigPackage collections(Random random) {
        CollectionConfigPackage.Builder all = CollectionConfigPackage.newBuilder();
        for (String name : COLLECTIONS) {
            StaticCollectionConfig.Builder collection = StaticCollectionConfig.newBuilder()
                    .setName(name)
                    .setMemberOrgsPolicy(CollectionPolicyConfig.newBuilder()
                            .setSignaturePolicy(outOf(1, a(MSPRoleType.MEMBER, 1), a(MSPRoleType.MEMBER, 2))))
                    .setMaximumPeerCount(1)
                    .setBlockToLive(name.equals("brief") ? BLOCKS_TO_LIVE : 0);
            if (name.equals("guarded")) {
                collection.setEndorsementPolicy(of(signatures(random)));
            }
            all.addConfig(CollectionConfig.newBuilder().setStaticCollectionConfig(collection));
        }
        return all.build();
    }

    private static ApplicationPolicy of(SignaturePolicyEnvelope signatures) {
        return ApplicationPolicy.newBuilder().setSignaturePolicy(signatures).build();
    }

    /** A policy for a key. */
    static ByteString ofKey(Random random) {
        return signatures(random).toByteString();
    }

    private static SignaturePolicyEnvelope signatures(Random random) {
        return switch (random.nextInt(14)) {
            case 0 -> outOf(1, a(MSPRoleType.PEER, 1));
            case 1 -> outOf(1, a(MSPRoleType.PEER, 2));
            case 2 -> outOf(2, a(MSPRoleType.MEMBER, 1), a(MSPRoleType.ADMIN, 1));
            case 3 -> outOf(2, a(MSPRoleType.ADMIN, 1), a(MSPRoleType.MEMBER, 1), a(MSPRoleType.MEMBER, 2));
            case 4 -> outOf(1, a(MSPRoleType.CLIENT, 1), a(MSPRoleType.PEER, 2));
            default -> outOf(2, a(MSPRoleType.MEMBER, 1), a(MSPRoleType.MEMBER, 2));
        };
    }

    private static SignaturePolicyEnvelope outOf(int needed, MSPPrincipal... principals) {
        return SignaturePolicy.outOf(needed, List.of(principals));
    }

    private static MSPPrincipal a(MSPRoleType role, int organisation) {
        return SignaturePolicy.role("Org" + organisation + "MSP", role);
    }
}
