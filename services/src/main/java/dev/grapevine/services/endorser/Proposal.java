package dev.grapevine.services.endorser;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.proto.BoundedParser;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.Sha256;
import dev.grapevine.proto.Verdict;
import java.util.List;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Header;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import org.hyperledger.fabric.protos.peer.ChaincodeHeaderExtension;
import org.hyperledger.fabric.protos.peer.ChaincodeInvocationSpec;
import org.hyperledger.fabric.protos.peer.ChaincodeProposalPayload;
import org.hyperledger.fabric.protos.peer.SignedProposal;

/**
 * A signed proposal, unpacked and checked for form as Fabric's endorser does. The signature is not checked here: access control
 * does that together with the caller's role.
 *
 * @param channel the channel in its header; empty for calls to the peer as a whole
 * @param arguments the function's name and what it takes
 * @param header as it will head the transaction
 * @param payload as it will be in the transaction: without transient data
 * @param hasTransientData whether there is some, which only trusted peers may see
 */
public record Proposal(
        String channel,
        String chaincode,
        List<ByteString> arguments,
        SignedData caller,
        Header header,
        ByteString payload,
        boolean hasTransientData) {
    /** Unpacks a proposal, or says what is wrong with it. */
    public static Verdict<Proposal> unpack(SignedProposal signed) {
        try {
            org.hyperledger.fabric.protos.peer.Proposal proposal = BoundedParser.parse(
                    signed.getProposalBytes(), org.hyperledger.fabric.protos.peer.Proposal.getDefaultInstance());
            Header header = BoundedParser.parse(proposal.getHeader(), Header.getDefaultInstance());
            ChannelHeader channel = BoundedParser.parse(header.getChannelHeader(), ChannelHeader.getDefaultInstance());
            SignatureHeader signature =
                    BoundedParser.parse(header.getSignatureHeader(), SignatureHeader.getDefaultInstance());
            String defect = defect(channel, signature, signed);
            if (!defect.isEmpty()) {
                return Verdict.rejected("bad-proposal", defect);
            }
            ChaincodeHeaderExtension extension =
                    BoundedParser.parse(channel.getExtension(), ChaincodeHeaderExtension.getDefaultInstance());
            if (extension.getChaincodeId().getName().isEmpty()) {
                return Verdict.rejected("bad-proposal", "ChaincodeHeaderExtension.ChaincodeId.Name is empty");
            }
            ChaincodeProposalPayload payload =
                    BoundedParser.parse(proposal.getPayload(), ChaincodeProposalPayload.getDefaultInstance());
            ChaincodeInvocationSpec invocation =
                    BoundedParser.parse(payload.getInput(), ChaincodeInvocationSpec.getDefaultInstance());
            return Verdict.accepted(new Proposal(
                    channel.getChannelId(),
                    extension.getChaincodeId().getName(),
                    invocation.getChaincodeSpec().getInput().getArgsList(),
                    new SignedData(signature.getCreator(), signed.getProposalBytes(), signed.getSignature()),
                    header,
                    ChaincodeProposalPayload.newBuilder()
                            .setInput(payload.getInput())
                            .build()
                            .toByteString(),
                    payload.getTransientMapCount() > 0));
        } catch (InvalidProtocolBufferException e) {
            return Verdict.rejected("bad-proposal", "the proposal does not parse: " + e.getMessage());
        }
    }

    private static String defect(ChannelHeader channel, SignatureHeader signature, SignedProposal signed) {
        if (channel.getType() != HeaderType.ENDORSER_TRANSACTION_VALUE
                && channel.getType() != HeaderType.CONFIG_VALUE) {
            return "invalid header type " + channel.getType();
        }
        if (channel.getEpoch() != 0) {
            return "epoch is non-zero";
        }
        if (signature.getNonce().isEmpty()) {
            return "nonce is empty";
        }
        if (signature.getCreator().isEmpty()) {
            return "creator is empty";
        }
        if (signed.getSignature().isEmpty()) {
            return "empty signature bytes";
        }
        String expected = Hex.of(Sha256.of(signature.getNonce(), signature.getCreator()));
        return channel.getTxId().equals(expected)
                ? ""
                : "incorrectly computed txid '" + channel.getTxId() + "' -- expected '" + expected + "'";
    }

    /** The function's name; empty if the call has no arguments. */
    public String function() {
        return arguments.isEmpty() ? "" : arguments.get(0).toStringUtf8();
    }

    /** The bytes that an endorsement names it by: over both headers and the payload without its transient part. */
    ByteString hash() {
        return Sha256.of(header.getChannelHeader(), header.getSignatureHeader(), payload);
    }
}
