package dev.grapevine.cli.warmup;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.script.Invocation;
import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.crypto.policy.SignaturePolicy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.peer.ApplicationPolicy;
import org.hyperledger.fabric.protos.peer.Response;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;

/** The warm-up's chaincode. Both peers must endorse its transactions and hold its private data, so that they call each other. */
final class ScratchContract {
    static final String NAME = "scripted";

    private static final String COLLECTION = "private";

    private ScratchContract() {}

    static ApproveChaincodeDefinitionForMyOrgArgs.Builder definition(String mspId) {
        MSPPrincipal peer = SignaturePolicy.role(mspId, MSPRoleType.PEER);
        var definition = ApproveChaincodeDefinitionForMyOrgArgs.newBuilder()
                .setName(NAME)
                .setVersion("1")
                .setSequence(1)
                .setValidationParameter(ApplicationPolicy.newBuilder()
                        .setSignaturePolicy(SignaturePolicy.outOf(2, List.of(peer, peer)))
                        .build()
                        .toByteString());
        definition
                .getCollectionsBuilder()
                .addConfigBuilder()
                .getStaticCollectionConfigBuilder()
                .setName(COLLECTION)
                .setRequiredPeerCount(1)
                .setMaximumPeerCount(1)
                .getMemberOrgsPolicyBuilder()
                .setSignaturePolicy(SignaturePolicy.outOf(1, List.of(SignaturePolicy.role(mspId, MSPRoleType.MEMBER))));
        return definition;
    }

    static GatewayClient.Call write(int bytes, boolean isPrivate) {
        return GatewayClient.Call.of(NAME, List.of(isPrivate ? COLLECTION : Invocation.PUBLIC, "v".repeat(bytes)));
    }

    /** Reads a key of the transaction's own, and writes the input to it. */
    static CompletableFuture<Response> transact(Invocation invocation) {
        String key = invocation.call().getTxid();
        return invocation
                .get(key)
                .thenCompose(read -> invocation.put(
                        invocation.argument(0), key, invocation.call().getPayload()))
                .thenApply(written -> Invocation.success(ByteString.copyFromUtf8(key)));
    }
}
