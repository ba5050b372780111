package dev.grapevine.ledger.definition;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.proto.MspId;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.MSPRole;
import org.hyperledger.fabric.protos.peer.ApplicationPolicy;

/** The policies that follow from the channel's configuration and stand in no definition. Policies are serialised protos.ApplicationPolicy. */
record BuiltInPolicies(ChannelConfig config) {
    private static final String LIFECYCLE = "/Channel/Application/LifecycleEndorsement";

    /** The policy for the definition of a chaincode: by default a member each of more than half of the organisations. */
    ByteString ofLifecycle() {
        List<String> mspIds = config.application().mspIds().values().stream()
                .map(MspId::name)
                .sorted()
                .toList();
        return named(LIFECYCLE).orElseGet(() -> members(mspIds.size() / 2 + 1, mspIds));
    }

    /** The policy for writes to an organisation's own collection; empty if the channel has no such organisation. */
    Optional<ByteString> ofOrganisation(ByteString mspId) {
        String id = mspId.toStringUtf8();
        return config.application().mspIds().entrySet().stream()
                .filter(organisation -> organisation.getValue().name().equals(id))
                .findFirst()
                .map(organisation -> named("/Channel/Application/" + organisation.getKey() + "/Endorsement")
                        .orElseGet(() -> members(1, List.of(id))));
    }

    /** The collection that every chaincode has for an organisation: its peers may have the data, and nobody else is ever given any. */
    Definition.Collection collection(ByteString mspId) {
        return new Definition.Collection(
                ofOrganisation(mspId).orElse(ByteString.EMPTY),
                SignaturePolicy.outOf(1, List.of(member(mspId.toStringUtf8()))),
                0,
                0,
                false);
    }

    private Optional<ByteString> named(String policy) {
        return config.policies()
                .find(policy)
                .map(found -> ApplicationPolicy.newBuilder()
                        .setChannelConfigPolicyReference(policy)
                        .build()
                        .toByteString());
    }

    private static ByteString members(int needed, List<String> mspIds) {
        return ApplicationPolicy.newBuilder()
                .setSignaturePolicy(SignaturePolicy.outOf(
                        needed, mspIds.stream().map(BuiltInPolicies::member).toList()))
                .build()
                .toByteString();
    }

    static MSPPrincipal member(String mspId) {
        return SignaturePolicy.role(mspId, MSPRole.MSPRoleType.MEMBER);
    }
}
