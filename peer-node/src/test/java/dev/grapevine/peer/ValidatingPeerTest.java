package dev.grapevine.peer;

import static dev.grapevine.node.Await.eventually;
import static dev.grapevine.peer.TestNetwork.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import dev.grapevine.base.Sha256;
import dev.grapevine.comm.grpc.tls.TlsCredentials;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.generate.ChannelProfile;
import dev.grapevine.crypto.generate.MemberMaterial;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.ledger.access.KeyValue;
import dev.grapevine.ledger.compose.DefinedChaincode;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.node.TestOrganisation;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.state.KeyChange;
import dev.grapevine.proto.state.KeyChanges;
import dev.grapevine.proto.state.KeyState;
import dev.grapevine.proto.state.KeyStates;
import dev.grapevine.services.ScriptedPeer;
import dev.grapevine.services.TestProposal;
import dev.grapevine.services.endorser.EndorserService;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockMetadataIndex;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.discovery.AuthInfo;
import org.hyperledger.fabric.protos.discovery.ChaincodeQuery;
import org.hyperledger.fabric.protos.discovery.DiscoveryGrpc;
import org.hyperledger.fabric.protos.discovery.EndorsementDescriptor;
import org.hyperledger.fabric.protos.discovery.Peer;
import org.hyperledger.fabric.protos.discovery.Query;
import org.hyperledger.fabric.protos.discovery.QueryResult;
import org.hyperledger.fabric.protos.discovery.Request;
import org.hyperledger.fabric.protos.discovery.SignedRequest;
import org.hyperledger.fabric.protos.gateway.CommitStatusRequest;
import org.hyperledger.fabric.protos.gateway.EndorseRequest;
import org.hyperledger.fabric.protos.gateway.GatewayGrpc;
import org.hyperledger.fabric.protos.gateway.SignedCommitStatusRequest;
import org.hyperledger.fabric.protos.gateway.SubmitRequest;
import org.hyperledger.fabric.protos.gateway.SubmitResponse;
import org.hyperledger.fabric.protos.gossip.Chaincode;
import org.hyperledger.fabric.protos.msp.FabricMSPConfig;
import org.hyperledger.fabric.protos.msp.FabricNodeOUs;
import org.hyperledger.fabric.protos.peer.ChaincodeActionPayload;
import org.hyperledger.fabric.protos.peer.ChaincodeCall;
import org.hyperledger.fabric.protos.peer.ChaincodeEndorsedAction;
import org.hyperledger.fabric.protos.peer.ChaincodeInterest;
import org.hyperledger.fabric.protos.peer.Endorsement;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.Response;
import org.hyperledger.fabric.protos.peer.SignedProposal;
import org.hyperledger.fabric.protos.peer.Transaction;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A whole peer that decides about transactions. */
@Tag("system")
class ValidatingPeerTest {
    @TempDir
    Path folder;

    @Test
    void peersThatValidateServeTheSameCodesAndCommitHashes() throws Exception {
        try (TestNetwork network = new TestNetwork(folder)) {
            String first = TestNetwork.freeAddress();
            GossipPeer one = network.start(network.options(0, first));
            GossipPeer other = network.start(network.options(1, TestNetwork.freeAddress(), first));
            one.join(network.genesis).join().value();
            other.join(network.genesis).join().value();

            network.submit("no transaction at all");

            eventually(() -> assertThat(height(one)).isEqualTo(2));
            eventually(() -> assertThat(height(other)).isEqualTo(2));
            eventually(() -> {
                Block block = one.block(CHANNEL, 1).join().orElseThrow();
                assertThat(metadata(block, BlockMetadataIndex.TRANSACTIONS_FILTER)
                                .byteAt(0))
                        .isEqualTo((byte) TxValidationCode.INVALID_ENDORSER_TRANSACTION_VALUE);
                assertThat(metadata(block, BlockMetadataIndex.COMMIT_HASH).size())
                        .isEqualTo(34);
                assertThat(other.block(CHANNEL, 1).join()).contains(block);
            });
        }
    }

    @Test
    void programsAndClientsReadWhatTransactionsHaveWritten() throws Exception {
        try (TestNetwork network = new TestNetwork(folder)) {
            SigningIdentity endorser =
                    network.org1.identity(network.org1.material().nodes().get(0));
            DefinedChaincode assets =
                    new DefinedChaincode(CHANNEL, "assets", network.org1.identity(network.user()), List.of(endorser));
            String address = TestNetwork.freeAddress();
            GossipPeer peer = network.start(network.options(0, address));
            peer.join(network.genesis).join().value();
            Envelope written = assets.transaction(assets.changes().write("a1", "blue"));
            Envelope tooLate =
                    assets.transaction(assets.changes().read("a1", null).write("a1", "red"));

            network.submit(assets.definition());
            assertThat(submitThroughGateway(network, address, written)).isEqualTo(TxValidationCode.VALID);
            network.submit(tooLate);

            ChannelLedger ledger = peer.ledger(CHANNEL);
            assertThat(code(ledger, tooLate)).isEqualTo(TxValidationCode.MVCC_READ_CONFLICT);
            assertThat(ledger.get("assets", "a1").join())
                    .contains(new KeyValue("a1", ByteString.copyFromUtf8("blue"), Height.ofBlock(2)));
            assertThat(ask(peer, endorser, "GetState", "assets", "a1").toStringUtf8())
                    .isEqualTo("blue");
            assertThat(KeyStates.parseFrom(ask(peer, endorser, "GetStateByRange", "assets", "", ""))
                            .getKeysList())
                    .extracting(KeyState::getKey)
                    .containsExactly("a1");
            assertThat(KeyChanges.parseFrom(ask(peer, endorser, "GetHistoryForKey", "assets", "a1"))
                            .getChangesList())
                    .extracting(KeyChange::getBlock)
                    .containsExactly(2L);
            assertThat(ask(peer, endorser, "GetHistoryForKey", "assets", "a1", "3:0"))
                    .isEqualTo(ask(peer, endorser, "GetHistoryForKey", "assets", "a1", "2:1"))
                    .isNotEmpty();
            assertThat(ask(peer, endorser, "GetHistoryForKey", "assets", "a1", "2:0"))
                    .isEmpty();
            peer.updateChaincodes(
                            CHANNEL,
                            List.of(Chaincode.newBuilder()
                                    .setName("assets")
                                    .setVersion("1")
                                    .build()))
                    .join();
            assertThat(endorsers(network, address, "assets"))
                    .singleElement()
                    .matches(found -> found.getIdentity().equals(endorser.serialized()))
                    .matches(found -> !found.getMembershipInfo().hasSecretEnvelope(), "is for everybody's eyes");
        }
    }

    @Test
    @Tag("full")
    void aPeerWhoseCaIsAddedAfterTheGenesisBlockListsItselfAndEndorsesForItsGateway() throws Exception {
        try (TestNetwork network = new TestNetwork(folder)) {
            TestOrganisation newCa = network.org1.underAnotherCa(Files.createDirectory(folder.resolve("new")));
            MemberMaterial node = newCa.material().nodes().get(0);
            SigningIdentity self = newCa.identity(node);
            Envelope definition = new DefinedChaincode(
                            CHANNEL, "assets", network.org1.identity(network.user()), List.of(self))
                    .definition();
            String address = TestNetwork.freeAddress();
            Path tls =
                    network.org1.folder(network.org1.material().nodes().get(0)).resolve("tls");
            GossipPeer peer =
                    network.start(network.options(newCa, node, address).withTls(tls));

            peer.join(network.genesis).join().value();
            // Any configuration block before the one with the new CA does this.
            peer.revalidateIdentities().join();
            assertThat(peer.health().join()).singleElement().asString().contains("excludes this peer");
            addCa(network, newCa);
            eventually(() -> assertThat(peer.health().join()).isEmpty());
            network.submit(definition);
            assertThat(code(peer.ledger(CHANNEL), definition)).isEqualTo(TxValidationCode.VALID);
            peer.updateChaincodes(
                            CHANNEL,
                            List.of(Chaincode.newBuilder()
                                    .setName("assets")
                                    .setVersion("1")
                                    .build()))
                    .join();

            assertThat(endorsers(network, address, "assets"))
                    .extracting(Peer::getIdentity)
                    .containsExactly(self.serialized());
            assertThat(endorseThroughGateway(network, address).getEndorsementsList())
                    .extracting(Endorsement::getEndorser)
                    .containsExactly(self.serialized());
        }
    }

    /** Has Org1 trust a second CA, and accept peers from either. */
    private static void addCa(TestNetwork network, TestOrganisation added) {
        ChannelProfile.Organisation now = network.org1.asPeers();
        FabricMSPConfig.Builder msp =
                now.msp().toBuilder().addAllRootCerts(added.asPeers().msp().getRootCertsList());
        FabricNodeOUs.Builder roles = msp.getFabricNodeOusBuilder();
        roles.getPeerOuIdentifierBuilder().clearCertificate();
        network.submit(
                ChannelConfig.ofBlock(network.genesis, SignatureProvider.fastest())
                        .value(),
                new ChannelProfile.Organisation(now.name(), msp.build(), now.anchorPeers(), now.ordererEndpoints()));
    }

    /** Has the gateway endorse a call of the lifecycle, which every peer runs. */
    private static ChaincodeEndorsedAction endorseThroughGateway(TestNetwork network, String address)
            throws IOException {
        SigningIdentity user = network.org1.identity(network.user());
        TestProposal proposal = new TestProposal(
                "", "_lifecycle", List.of(ByteString.copyFromUtf8("QueryChaincodeDefinitions"), ByteString.EMPTY));
        proposal.signature.setCreator(user.serialized());
        proposal.channel
                .setChannelId(CHANNEL.name())
                .setTxId(Hex.of(Sha256.of(proposal.signature.getNonce(), user.serialized())))
                .setTimestamp(Timestamp.newBuilder().setSeconds(Instant.now().getEpochSecond()));
        ByteString bytes = proposal.signed().getProposalBytes();
        ManagedChannel connection = network.connect(address);
        try {
            Envelope prepared = GatewayGrpc.newBlockingStub(connection)
                    .endorse(EndorseRequest.newBuilder()
                            .setProposedTransaction(SignedProposal.newBuilder()
                                    .setProposalBytes(bytes)
                                    .setSignature(user.sign(bytes)))
                            .build())
                    .getPreparedTransaction();
            Transaction transaction = Transaction.parseFrom(
                    Payload.parseFrom(prepared.getPayload()).getData());
            return ChaincodeActionPayload.parseFrom(transaction.getActions(0).getPayload())
                    .getAction();
        } finally {
            connection.shutdownNow();
        }
    }

    /** Does as the client libraries do, and returns what has become of the transaction. */
    private static TxValidationCode submitThroughGateway(TestNetwork network, String address, Envelope transaction)
            throws IOException {
        SigningIdentity user = network.org1.identity(network.user());
        ByteString request = CommitStatusRequest.newBuilder()
                .setChannelId(CHANNEL.name())
                .setIdentity(user.serialized())
                .setTransactionId(
                        TransactionParser.id(transaction.toByteString()).toStringUtf8())
                .build()
                .toByteString();
        ManagedChannel connection = network.connect(address);
        try {
            GatewayGrpc.GatewayBlockingStub gateway =
                    GatewayGrpc.newBlockingStub(connection).withDeadlineAfter(20, TimeUnit.SECONDS);
            SubmitResponse accepted = gateway.submit(SubmitRequest.newBuilder()
                    .setChannelId(CHANNEL.name())
                    .setPreparedTransaction(transaction)
                    .build());
            assertThat(accepted).isEqualTo(SubmitResponse.getDefaultInstance());
            return gateway.commitStatus(SignedCommitStatusRequest.newBuilder()
                            .setRequest(request)
                            .setSignature(user.sign(request))
                            .build())
                    .getResult();
        } finally {
            connection.shutdownNow();
        }
    }

    /** Has service discovery name the peers that endorse a chaincode alone. */
    private static List<Peer> endorsers(TestNetwork network, String address, String chaincode) throws Exception {
        TlsCredentials tls = TestOrganisation.tls(network.user());
        SigningIdentity user = network.org1.identity(network.user());
        ChaincodeInterest interest = ChaincodeInterest.newBuilder()
                .addChaincodes(ChaincodeCall.newBuilder().setName(chaincode))
                .build();
        ByteString request = Request.newBuilder()
                .setAuthentication(AuthInfo.newBuilder()
                        .setClientIdentity(user.serialized())
                        .setClientTlsCertHash(tls.hash()))
                .addQueries(Query.newBuilder()
                        .setChannel(CHANNEL.name())
                        .setCcQuery(ChaincodeQuery.newBuilder().addInterests(interest)))
                .build()
                .toByteString();
        ManagedChannel connection = network.connect(address);
        try {
            QueryResult result = DiscoveryGrpc.newBlockingStub(connection)
                    .discover(SignedRequest.newBuilder()
                            .setPayload(request)
                            .setSignature(user.sign(request))
                            .build())
                    .getResults(0);
            assertThat(result.getError().getContent()).isEmpty();
            EndorsementDescriptor plan = result.getCcQueryRes().getContent(0);
            assertThat(plan.getLayoutsList())
                    .singleElement()
                    .matches(layout -> layout.getQuantitiesByGroupCount() == 1);
            return plan.getEndorsersByGroupsMap().values().iterator().next().getPeersList();
        } finally {
            connection.shutdownNow();
        }
    }

    private static TxValidationCode code(ChannelLedger ledger, Envelope transaction) {
        String id = TransactionParser.id(transaction.toByteString()).toStringUtf8();
        return ledger.committed(id).orTimeout(20, TimeUnit.SECONDS).join().code();
    }

    /** Asks the system chaincode for keys, as somebody who may read the channel. */
    private static ByteString ask(GossipPeer peer, SigningIdentity self, String... arguments) throws Exception {
        ScriptedPeer open = new ScriptedPeer();
        TestProposal proposal = new TestProposal(
                "a reader",
                "grapevine",
                Stream.of(arguments).map(ByteString::copyFromUtf8).toList());
        proposal.channel.setChannelId(CHANNEL.name());
        CompletableFuture<Response> answer = new CompletableFuture<>();
        new EndorserService(peer.parts().channels().open(), open, open, self, open, ScriptedPeer.ENDORSER)
                .processProposal(proposal.signed(), new StreamObserver<>() {
                    @Override
                    public void onNext(ProposalResponse response) {
                        answer.complete(response.getResponse());
                    }

                    @Override
                    public void onError(Throwable failure) {
                        answer.completeExceptionally(failure);
                    }

                    @Override
                    public void onCompleted() {
                        answer.completeExceptionally(new AssertionError("no answer"));
                    }
                });
        assertThat(answer.get().getStatus()).as(answer.get().getMessage()).isEqualTo(200);
        return answer.get().getPayload();
    }

    private static long height(GossipPeer peer) {
        return peer.status(CHANNEL).join().orElseThrow().height();
    }

    private static ByteString metadata(Block block, BlockMetadataIndex slot) {
        return block.getMetadata().getMetadata(slot.getNumber());
    }
}
