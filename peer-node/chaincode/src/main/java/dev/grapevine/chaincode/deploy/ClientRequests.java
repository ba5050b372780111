package dev.grapevine.chaincode.deploy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.time.ClaimedTime;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.proto.Hex;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Header;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import org.hyperledger.fabric.protos.peer.ChaincodeHeaderExtension;
import org.hyperledger.fabric.protos.peer.ChaincodeID;
import org.hyperledger.fabric.protos.peer.ChaincodeInput;
import org.hyperledger.fabric.protos.peer.ChaincodeInvocationSpec;
import org.hyperledger.fabric.protos.peer.ChaincodeProposalPayload;
import org.hyperledger.fabric.protos.peer.ChaincodeSpec;
import org.hyperledger.fabric.protos.peer.Proposal;
import org.hyperledger.fabric.protos.peer.SignedProposal;

/**
 * Builds the headers and proposals of one client.
 *
 * @param tlsHash the hash of the client's TLS certificate, or empty
 */
public record ClientRequests(SigningIdentity identity, ByteString tlsHash) {
    private static final int NONCE_BYTES = 24;
    private static final SecureRandom RANDOM = new SecureRandom();

    public SignatureHeader signatureHeader() {
        byte[] nonce = new byte[NONCE_BYTES];
        RANDOM.nextBytes(nonce);
        return SignatureHeader.newBuilder()
                .setCreator(identity.serialized())
                .setNonce(ByteString.copyFrom(nonce))
                .build();
    }

    /** The headers of a new request; its transaction id is the hash of nonce and creator. */
    public Header header(HeaderType type, String channelName, ByteString extension) {
        SignatureHeader signature = signatureHeader();

        return Header.newBuilder()
                .setChannelHeader(ChannelHeader.newBuilder()
                        .setType(type.getNumber())
                        .setTimestamp(ClaimedTime.toMessage(Instant.now()))
                        .setChannelId(channelName)
                        .setTxId(Hex.of(Sha256.of(signature.getNonce(), signature.getCreator())))
                        .setTlsCertHash(tlsHash)
                        .setExtension(extension)
                        .build()
                        .toByteString())
                .setSignatureHeader(signature.toByteString())
                .build();
    }

    public Proposal proposal(String channel, String chaincode, String function, ByteString... arguments) {
        ChaincodeInput input = ChaincodeInput.newBuilder()
                .addArgs(ByteString.copyFromUtf8(function))
                .addAllArgs(List.of(arguments))
                .build();
        return proposal(channel, chaincode, input, Map.of());
    }

    public Proposal proposal(
            String channel, String chaincode, ChaincodeInput input, Map<String, ByteString> transientData) {
        ChaincodeID id = ChaincodeID.newBuilder().setName(chaincode).build();
        ByteString extension =
                ChaincodeHeaderExtension.newBuilder().setChaincodeId(id).build().toByteString();
        ChaincodeInvocationSpec invocation = ChaincodeInvocationSpec.newBuilder()
                .setChaincodeSpec(ChaincodeSpec.newBuilder()
                        .setType(ChaincodeSpec.Type.GOLANG)
                        .setChaincodeId(id)
                        .setInput(input))
                .build();
        return Proposal.newBuilder()
                .setHeader(header(HeaderType.ENDORSER_TRANSACTION, channel, extension)
                        .toByteString())
                .setPayload(ChaincodeProposalPayload.newBuilder()
                        .setInput(invocation.toByteString())
                        .putAllTransientMap(transientData)
                        .build()
                        .toByteString())
                .build();
    }

    public SignedProposal sign(Proposal proposal) {
        ByteString bytes = proposal.toByteString();
        return SignedProposal.newBuilder()
                .setProposalBytes(bytes)
                .setSignature(identity.sign(bytes))
                .build();
    }
}
