package dev.grapevine.chaincode.proposal;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.ByteSource;
import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.comm.grpc.admission.SpooledFile;
import io.grpc.Status;
import java.io.IOException;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Header;
import org.hyperledger.fabric.protos.peer.ChaincodeHeaderExtension;
import org.hyperledger.fabric.protos.peer.ChaincodeID;
import org.hyperledger.fabric.protos.peer.ChaincodeInput;
import org.hyperledger.fabric.protos.peer.ChaincodeInvocationSpec;
import org.hyperledger.fabric.protos.peer.ChaincodeProposalPayload;
import org.hyperledger.fabric.protos.peer.ChaincodeSpec;
import org.hyperledger.fabric.protos.peer.Proposal;
import org.hyperledger.fabric.protos.peer.SignedProposal;
import org.hyperledger.fabric.protos.peer.lifecycle.InstallChaincodeArgs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpooledProposalTest {
    private static final ByteString PACKAGE = ByteString.copyFromUtf8("package".repeat(200_000));
    private static final SignedProposal INSTALLATION = proposal("", "_lifecycle", "InstallChaincode", PACKAGE);

    private static SignedProposal proposal(String channel, String chaincode, String function, ByteString file) {
        ChaincodeHeaderExtension extension = ChaincodeHeaderExtension.newBuilder()
                .setChaincodeId(ChaincodeID.newBuilder().setName(chaincode))
                .build();
        ChannelHeader header = ChannelHeader.newBuilder()
                .setChannelId(channel)
                .setExtension(extension.toByteString())
                .build();
        ChaincodeInput input = ChaincodeInput.newBuilder()
                .addArgs(ByteString.copyFromUtf8(function))
                .addArgs(InstallChaincodeArgs.newBuilder()
                        .setChaincodeInstallPackage(file)
                        .build()
                        .toByteString())
                .build();
        ChaincodeInvocationSpec call = ChaincodeInvocationSpec.newBuilder()
                .setChaincodeSpec(ChaincodeSpec.newBuilder()
                        .setType(ChaincodeSpec.Type.GOLANG)
                        .setInput(input))
                .build();
        Proposal proposal = Proposal.newBuilder()
                .setHeader(Header.newBuilder()
                        .setChannelHeader(header.toByteString())
                        .build()
                        .toByteString())
                .setPayload(ChaincodeProposalPayload.newBuilder()
                        .setInput(call.toByteString())
                        .build()
                        .toByteString())
                .build();
        return SignedProposal.newBuilder()
                .setProposalBytes(proposal.toByteString())
                .setSignature(ByteString.copyFromUtf8("signature"))
                .build();
    }

    private Optional<UnpackedProposal> unpack(ByteString request) throws IOException {
        return SpooledProposal.unpack(new SpooledFile(
                ByteSource.wrap(request.toByteArray()), request.size(), Status.RESOURCE_EXHAUSTED, () -> {}));
    }

    @Test
    void thePackageStaysInTheFileAndTheSignatureIsCheckedOverAllOfTheProposal() throws IOException {
        UnpackedProposal proposal = unpack(INSTALLATION.toByteString()).orElseThrow();

        assertThat(proposal.signed().getSerializedSize()).isLessThan(100);
        assertThat(proposal.spooled().orElseThrow().archive().sha256()).isEqualTo(Sha256.of(PACKAGE));
        assertThat(proposal.creator().isDigest()).isTrue();
        assertThat(proposal.creator().data()).isEqualTo(Sha256.of(INSTALLATION.getProposalBytes()));
        assertThat(proposal.creator().signature()).isEqualTo(INSTALLATION.getSignature());
    }

    @ParameterizedTest
    @CsvSource({"shop, _lifecycle, InstallChaincode", "'', basic, InstallChaincode", "'', _lifecycle, Other"})
    void nothingButAnInstallationIsTaken(String channel, String chaincode, String function) throws IOException {
        assertThat(unpack(proposal(channel, chaincode, function, PACKAGE).toByteString()))
                .isEmpty();
    }

    @Test
    void aSecondProposalBehindTheSignedOneIsRefused() throws IOException {
        SignedProposal other = proposal("", "_lifecycle", "InstallChaincode", ByteString.EMPTY);

        assertThat(unpack(INSTALLATION.toByteString().concat(other.toByteString())))
                .isEmpty();
    }

    @Test
    void anotherLargeFieldOrAnEarlyEndIsRefused() throws IOException {
        assertThat(unpack(INSTALLATION.toBuilder().setSignature(PACKAGE).build().toByteString()))
                .isEmpty();
        assertThat(unpack(INSTALLATION.toByteString().substring(0, PACKAGE.size())))
                .isEmpty();
    }
}
