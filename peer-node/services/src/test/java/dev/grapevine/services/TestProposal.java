package dev.grapevine.services;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.proto.Hex;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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

/** Proposals as Fabric's clients make them, with headers that a test may spoil. */
public final class TestProposal {
    public final SignatureHeader.Builder signature =
            SignatureHeader.newBuilder().setNonce(ByteString.copyFromUtf8("a nonce"));
    public final ChannelHeader.Builder channel =
            ChannelHeader.newBuilder().setType(HeaderType.ENDORSER_TRANSACTION_VALUE);
    private final List<ByteString> arguments;
    private final Map<String, ByteString> transientData = new TreeMap<>();

    public TestProposal(String caller, String chaincode, List<ByteString> arguments) {
        this.arguments = arguments;
        signature.setCreator(ByteString.copyFromUtf8(caller));
        ChaincodeID id = ChaincodeID.newBuilder().setName(chaincode).build();
        channel.setExtension(ChaincodeHeaderExtension.newBuilder()
                        .setChaincodeId(id)
                        .build()
                        .toByteString())
                .setTxId(Hex.of(Sha256.of(signature.getNonce(), signature.getCreator())));
    }

    /** The same with something that must not get into the ledger. */
    public TestProposal withTransientData() {
        transientData.put("secret", ByteString.copyFromUtf8("42"));
        return this;
    }

    private ByteString payload(Map<String, ByteString> secrets) {
        ChaincodeInvocationSpec invocation = ChaincodeInvocationSpec.newBuilder()
                .setChaincodeSpec(ChaincodeSpec.newBuilder()
                        .setInput(ChaincodeInput.newBuilder().addAllArgs(arguments)))
                .build();
        return ChaincodeProposalPayload.newBuilder()
                .setInput(invocation.toByteString())
                .putAllTransientMap(secrets)
                .build()
                .toByteString();
    }

    /** The hash by which Fabric's clients expect an endorsement to name it; transient data aside. */
    public ByteString hash() {
        return Sha256.of(channel.build().toByteString(), signature.build().toByteString(), payload(Map.of()));
    }

    public SignedProposal signed() {
        Header header = Header.newBuilder()
                .setChannelHeader(channel.build().toByteString())
                .setSignatureHeader(signature.build().toByteString())
                .build();
        return SignedProposal.newBuilder()
                .setProposalBytes(Proposal.newBuilder()
                        .setHeader(header.toByteString())
                        .setPayload(payload(transientData))
                        .build()
                        .toByteString())
                .setSignature(ByteString.copyFromUtf8("signature"))
                .build();
    }
}
