package dev.grapevine.devnet.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.endorse.Answer;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.devnet.layout.Exposure;
import dev.grapevine.devnet.layout.Layout;
import dev.grapevine.devnet.layout.MemberSpec;
import dev.grapevine.devnet.layout.OrganisationPeer;
import dev.grapevine.devnet.layout.Topology;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Header;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import org.hyperledger.fabric.protos.peer.ChaincodeInput;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.SignedProposal;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProposalReportTest {
    private final List<String> lines = new ArrayList<>();
    private final ProposalReport report = new ProposalReport(lines::add);
    private List<OrganisationPeer> peers = List.of();

    @BeforeEach
    void layOut(@TempDir Path root) throws IOException {
        List<MemberSpec> members = List.of(new MemberSpec("Bank", "bank", "bank.test", 3), MemberSpec.named("Shop"));
        peers = Layout.of(
                        new Topology(members, Topology.DOMAIN, Map.of(), List.of()),
                        root,
                        7050,
                        Exposure.LOOPBACK,
                        Optional.empty())
                .peers();
    }

    private void refuse(int peer, String transaction, String message) {
        respond(peer, transaction, Answer.refusal(message).unsigned());
    }

    private void respond(int peer, String transaction, ProposalResponse response) {
        report.add(
                peers.get(peer),
                new UnpackedProposal(
                        SignedProposal.getDefaultInstance(),
                        "mychannel",
                        transaction,
                        "basic",
                        ChaincodeInput.newBuilder()
                                .addArgs(ByteString.copyFromUtf8("Read"))
                                .build(),
                        ChannelHeader.getDefaultInstance(),
                        SignatureHeader.getDefaultInstance(),
                        Header.getDefaultInstance(),
                        ByteString.EMPTY,
                        false,
                        Optional.empty()),
                response,
                Optional.empty());
    }

    @Test
    void anEndorsementForWhichNoClientWaitsIsNoFailure() {
        respond(0, "a", Answer.ABANDONED.unsigned());

        assertThat(lines).isEmpty();
    }

    @Test
    void aRefusalIsPrintedOnceForEachOrganisation() {
        IntStream.range(0, peers.size()).forEach(peer -> refuse(peer, "a", "no asset"));

        assertThat(lines)
                .containsExactly(
                        "mychannel FAILED basic Read() at peer0.Bank: no asset",
                        "mychannel FAILED basic Read() at Shop: no asset");
    }

    @Test
    void anotherMessageAnotherProposalAndARepeatedRequestArePrinted() {
        refuse(0, "a", "no asset");
        refuse(1, "a", "timeout");
        refuse(1, "b", "no asset");
        refuse(0, "a", "no asset");

        assertThat(lines).hasSize(4);
    }
}
