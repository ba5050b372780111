package dev.grapevine.services.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.endorse.Answer;
import dev.grapevine.services.Loopback;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.SignedProposal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The form in which each kind of client learns that this peer cannot serve a proposal. */
class RefusalFormsTest {
    private static final String GO = "grpc-go/1.73.0";
    private static final String SDK = "grpc-node-js/1.9.15";

    @ParameterizedTest
    @CsvSource({
        "chaincode shop is busy; try again, RESOURCE_EXHAUSTED",
        "channel lab has forked; try another peer, ABORTED",
        "the key history is incomplete; ask another peer, ABORTED"
    })
    void thePeersOwnRefusalIsAnErrorForAnSdkAndAResponseForAGoGateway(String text, Status.Code code)
            throws IOException {
        ProposalResponse refusal = Answer.refusal(text).unsigned();

        assertThatThrownBy(() -> propose(SDK, responds(refusal))).hasMessage(code + ": " + text);
        assertThat(propose(GO, responds(refusal))).isEqualTo(refusal);
    }

    @ParameterizedTest
    @ValueSource(strings = {"RESOURCE_EXHAUSTED", "UNAVAILABLE"})
    void thePeersOwnErrorIsAResponseOnlyForAGoGateway(Status.Code code) throws IOException {
        Status error = code.toStatus().withDescription("the disk is full");

        assertThatThrownBy(() -> propose(SDK, fails(error))).hasMessage(code + ": the disk is full");
        assertThat(propose(GO, fails(error)))
                .isEqualTo(Answer.refusal(code + ": the disk is full").unsigned());
    }

    @ParameterizedTest
    @ValueSource(strings = {GO, SDK})
    void theAnswersThatAGoPeerGivesTooKeepTheirForm(String client) throws IOException {
        ProposalResponse ofPeer = Answer.refusal("channel 'lab' not found").unsigned();
        ProposalResponse ofChaincode = Answer.refusal("sold out; try again").unsigned().toBuilder()
                .setPayload(ByteString.copyFromUtf8("a result"))
                .build();

        assertThat(propose(client, responds(ofPeer))).isEqualTo(ofPeer);
        assertThat(propose(client, responds(ofChaincode))).isEqualTo(ofChaincode);
        assertThatThrownBy(() -> propose(client, fails(Status.UNKNOWN.withDescription("access denied"))))
                .hasMessage("UNKNOWN: access denied");
    }

    @Test
    void aLongRefusalFitsIntoTheTrailers() {
        ProposalResponse refusal = Answer.refusal("key " + "\u4e16".repeat(100_000) + " is locked; try again")
                .unsigned();

        assertThatThrownBy(() -> propose(SDK, responds(refusal))).hasMessageStartingWith("RESOURCE_EXHAUSTED: key ");
    }

    private static Consumer<StreamObserver<ProposalResponse>> responds(ProposalResponse response) {
        return client -> {
            client.onNext(response);
            client.onCompleted();
        };
    }

    private static Consumer<StreamObserver<ProposalResponse>> fails(Status error) {
        return client -> client.onError(error.asRuntimeException());
    }

    private static ProposalResponse propose(String userAgent, Consumer<StreamObserver<ProposalResponse>> endorser)
            throws IOException {
        EndorserGrpc.EndorserImplBase service = new EndorserGrpc.EndorserImplBase() {
            @Override
            public void processProposal(SignedProposal proposal, StreamObserver<ProposalResponse> client) {
                endorser.accept(client);
            }
        };
        try (Loopback peer = new Loopback(service, builder -> {}, new RefusalCodes())) {
            ManagedChannel channel = NettyChannelBuilder.forTarget(peer.address())
                    .usePlaintext()
                    .userAgent(userAgent)
                    .build();
            try {
                return EndorserGrpc.newBlockingStub(channel).processProposal(SignedProposal.getDefaultInstance());
            } finally {
                channel.shutdownNow();
            }
        }
    }
}
