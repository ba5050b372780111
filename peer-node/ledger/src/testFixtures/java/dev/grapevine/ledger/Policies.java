package dev.grapevine.ledger;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.policy.SignaturePolicy;
import java.util.List;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;
import org.hyperledger.fabric.protos.peer.ApplicationPolicy;
import org.hyperledger.fabric.protos.peer.CollectionConfig;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.hyperledger.fabric.protos.peer.StaticCollectionConfig;

/** Policies and collections as definitions hold them. */
public final class Policies {
    private Policies() {}

    /** So many of these principals, tried in their order. */
    public static SignaturePolicyEnvelope outOf(int needed, MSPPrincipal... principals) {
        return SignaturePolicy.outOf(needed, List.of(principals));
    }

    public static MSPPrincipal a(MSPRoleType role, String mspId) {
        return SignaturePolicy.role(mspId, role);
    }

    public static ApplicationPolicy of(SignaturePolicyEnvelope policy) {
        return ApplicationPolicy.newBuilder().setSignaturePolicy(policy).build();
    }

    /** One signature of any member of the organisation is enough. */
    public static SignaturePolicyEnvelope memberOf(String mspId) {
        return outOf(1, a(MSPRoleType.MEMBER, mspId));
    }

    public static ByteString keyPolicy(SignaturePolicyEnvelope policy) {
        return policy.toByteString();
    }

    public static StaticCollectionConfig.Builder collection(String name) {
        return StaticCollectionConfig.newBuilder().setName(name);
    }

    public static CollectionConfigPackage collections(StaticCollectionConfig.Builder... collections) {
        CollectionConfigPackage.Builder all = CollectionConfigPackage.newBuilder();
        for (StaticCollectionConfig.Builder collection : collections) {
            all.addConfig(CollectionConfig.newBuilder().setStaticCollectionConfig(collection));
        }
        return all.build();
    }
}
