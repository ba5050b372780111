package dev.grapevine.services.endorser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.chaincode.endorse.Purpose;
import dev.grapevine.chaincode.hosting.ApplicationChaincodes;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.ledger.archive.FaultyStore;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.services.Loopback;
import dev.grapevine.services.RecordedLedger;
import dev.grapevine.services.ScriptedPeer;
import dev.grapevine.services.TestBlocks;
import dev.grapevine.services.TestProposal;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockchainInfo;
import org.hyperledger.fabric.protos.common.Config;
import org.hyperledger.fabric.protos.gossip.Chaincode;
import org.hyperledger.fabric.protos.peer.ChaincodeAction;
import org.hyperledger.fabric.protos.peer.ChannelInfo;
import org.hyperledger.fabric.protos.peer.ChannelQueryResponse;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;
import org.hyperledger.fabric.protos.peer.JoinBySnapshotStatus;
import org.hyperledger.fabric.protos.peer.ProcessedTransaction;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.ProposalResponsePayload;
import org.hyperledger.fabric.protos.peer.Response;
import org.hyperledger.fabric.protos.peer.SignedProposal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EndorserServiceTest {
    private static final Block TIP = RecordedLedger.BLOCKS.get(1);
    private static final SigningIdentity PEER = ModelledCrypto.identity(new MspId("Org1MSP"), "peer0");

    @AutoClose
    private RecordedLedger ledger;

    private Loopback loopback;

    @BeforeEach
    void connect(@TempDir Path folder) throws IOException {
        ledger = new RecordedLedger(folder);
        ledger.commit(2);
        loopback = serve(ledger);
    }

    private static Loopback serve(RecordedLedger ledger) throws IOException {
        return new Loopback(new EndorserService(
                ledger.channels, ledger.peer, ledger.peer, PEER, ledger.peer, ScriptedPeer.ENDORSER));
    }

    @AfterEach
    void close() {
        loopback.close();
    }

    @Test
    void administratorsJoinChannels() throws InvalidProtocolBufferException {
        Response joined =
                call("admin", "cscc", text("JoinChain"), TestBlocks.block(7).toByteString());

        assertThat(joined.getStatus()).isEqualTo(200);
        Response listed = call("member", "cscc", text("GetChannels"));
        assertThat(ChannelQueryResponse.parseFrom(listed.getPayload()).getChannelsList())
                .extracting(ChannelInfo::getChannelId)
                .containsExactly(RecordedLedger.NAME);
        assertThat(ledger.peer.joined).contains("joined-7");
    }

    @Test
    void nobodyElseJoinsChannels() {
        assertRefused(
                call("member", "cscc", text("JoinChain"), TestBlocks.block(7).toByteString()), "access denied");
        assertThat(ledger.peer.joined).hasSize(1);
    }

    @Test
    void whoIsOfAnotherOrganisationMustNameTheChannelItIsAMemberOf() throws InvalidProtocolBufferException {
        TestProposal proposal =
                new TestProposal("foreigner", "qscc", Arrays.asList(text("GetChainInfo"), text(RecordedLedger.NAME)));
        assertThatThrownBy(() -> send(proposal))
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessageStartingWith("UNKNOWN: error validating proposal: access denied: channel [] creator org ");

        proposal.channel.setChannelId(RecordedLedger.NAME);
        assertThat(BlockchainInfo.parseFrom(send(proposal).getPayload()).getHeight())
                .isEqualTo(2);
    }

    @Test
    void aDenseProposalIsParsedOnlyForAMember() {
        List<ByteString> arguments = Collections.nCopies(70_000, text("1"));

        assertThat(send(new TestProposal("member", "shop", arguments)).getMessage())
                .isEqualTo("chaincode shop is not available");
        assertThatThrownBy(() -> send(new TestProposal("foreigner", "shop", arguments)))
                .hasMessageContaining("access denied");
    }

    @Test
    void joiningTwiceOrByGarbageIsRefusedWithTheReason() {
        ByteString block = TestBlocks.block(7).toByteString();
        call("admin", "cscc", text("JoinChain"), block);

        assertRefused(call("admin", "cscc", text("JoinChain"), block), "already exists");
        assertRefused(call("admin", "cscc", text("JoinChain"), text("\u0001x")), "Failed to reconstruct");
        assertRefused(call("admin", "cscc", text("JoinChain")), "Incorrect number of arguments, 1");
    }

    @Test
    void administratorsJoinChannelsWithSnapshots() throws InvalidProtocolBufferException {
        ByteString function = text("JoinChainBySnapshot");
        assertThat(call("admin", "cscc", function, text("/snapshots/7")).getStatus())
                .isEqualTo(200);
        Response status = call("admin", "cscc", text("JoinBySnapshotStatus"));

        assertThat(JoinBySnapshotStatus.parseFrom(status.getPayload()).getBootstrappingSnapshotDir())
                .isEqualTo("/snapshots/7");
        assertRefused(
                call("admin", "cscc", function, text("/damaged")),
                "cannot create ledger from snapshot /damaged: it is damaged");
        assertRefused(call("admin", "cscc", function, text("")), "no snapshot directory provided");
        assertRefused(call("member", "cscc", function, text("/snapshots/7")), "access denied");
    }

    @Test
    void saysWhatASnapshotHasTakenThePlaceOf(@TempDir Path folder) throws IOException {
        close();
        ledger.close();
        ledger = RecordedLedger.ofSnapshot(folder);
        loopback = serve(ledger);
        String first = "First available block = [" + RecordedLedger.BLOCKS.size() + "]";

        assertRefused(query("GetBlockByNumber", text("0")), "The ledger is bootstrapped from a snapshot. " + first);
        assertRefused(
                query("GetTransactionByID", text(RecordedLedger.id(1, 0))),
                "details for the TXID [" + RecordedLedger.id(1, 0)
                        + "] not available. Ledger bootstrapped from a snapshot. " + first);
        assertRefused(query("GetTransactionByID", text("new")), "no such transaction ID [new] in index");
        assertRefused(
                call("reader", "cscc", text("GetConfigBlock"), text(RecordedLedger.NAME)), "GetChannelConfig returns");
    }

    @Test
    void givesTheConfigurationOfAChannel() throws InvalidProtocolBufferException {
        Response block = call("reader", "cscc", text("GetConfigBlock"), text(RecordedLedger.NAME));
        Response config = call("reader", "cscc", text("GetChannelConfig"), text(RecordedLedger.NAME));

        assertThat(Block.parseFrom(block.getPayload()).getData())
                .isEqualTo(RecordedLedger.BLOCKS.get(0).getData());
        assertThat(Config.parseFrom(config.getPayload()).getChannelGroup().getGroupsMap())
                .containsOnlyKeys("Application", "Orderer");
        assertThat(ledger.peer.resources).containsExactly("cscc/GetConfigBlock", "cscc/GetChannelConfig");
        assertRefused(call("reader", "cscc", text("GetConfigBlock"), text("other")), "Unknown channel ID, other");
        assertRefused(callAsStranger("cscc", text("GetConfigBlock"), text(RecordedLedger.NAME)), "access denied");
    }

    @Test
    void answersQueriesOnTheLedger() throws InvalidProtocolBufferException {
        assertThat(BlockchainInfo.parseFrom(query("GetChainInfo").getPayload()).getHeight())
                .isEqualTo(2);
        assertThat(block(query("GetBlockByNumber", text("1"))))
                .extracting(Block::getHeader, Block::getData)
                .containsExactly(TIP.getHeader(), TIP.getData());
        assertThat(block(query("GetBlockByHash", BlockHash.ofHeader(TIP.getHeader()))))
                .extracting(Block::getHeader, Block::getData)
                .containsExactly(TIP.getHeader(), TIP.getData());
        assertThat(block(query("GetBlockByTxID", text(RecordedLedger.id(1, 0)))))
                .extracting(Block::getHeader, Block::getData)
                .containsExactly(TIP.getHeader(), TIP.getData());
        assertThat(ProcessedTransaction.parseFrom(query("GetTransactionByID", text(RecordedLedger.id(1, 0)))
                                .getPayload())
                        .getTransactionEnvelope()
                        .toByteString())
                .isEqualTo(TIP.getData().getData(0));
        assertThat(ledger.peer.resources)
                .containsExactly(
                        "qscc/GetChainInfo",
                        "qscc/GetBlockByNumber",
                        "qscc/GetBlockByHash",
                        "qscc/GetBlockByTxID",
                        "qscc/GetTransactionByID");
    }

    @Test
    void archivedBlocksAreFoundAndNeverReportedAsAbsent(@TempDir Path folder) throws IOException {
        loopback.close();
        ledger.close();
        FaultyStore store = new FaultyStore(folder.resolve("archive"));
        ledger = RecordedLedger.archived(folder.resolve("peer"), store, 3);
        loopback = serve(ledger);
        ByteString id = text(RecordedLedger.id(1, 0));
        Map<String, ByteString> ofBlock = Map.of(
                "GetBlockByNumber",
                text("1"),
                "GetBlockByHash",
                BlockHash.ofHeader(TIP.getHeader()),
                "GetBlockByTxID",
                id);

        for (Map.Entry<String, ByteString> question : ofBlock.entrySet()) {
            assertThat(block(query(question.getKey(), question.getValue())).getData())
                    .isEqualTo(TIP.getData());
        }
        assertThat(ProcessedTransaction.parseFrom(
                                query("GetTransactionByID", id).getPayload())
                        .getTransactionEnvelope()
                        .toByteString())
                .isEqualTo(TIP.getData().getData(0));
        assertThat(BlockchainInfo.parseFrom(query("GetChainInfo").getPayload()).hasBootstrappingSnapshotInfo())
                .isFalse();

        store.isAway = true;

        ofBlock.forEach((function, argument) -> assertRefused(query(function, argument), "is unavailable"));
        assertRefused(query("GetTransactionByID", id), "is unavailable");
    }

    @Test
    void theLargestNumberStandsForTheLastBlock() throws InvalidProtocolBufferException {
        assertThat(block(query("GetBlockByNumber", text("18446744073709551615"))))
                .extracting(Block::getHeader, Block::getData)
                .containsExactly(TIP.getHeader(), TIP.getData());
    }

    @Test
    void tellsWhatIsNotThere() {
        assertRefused(
                query("GetBlockByNumber", text("2")),
                "Failed to get block number 2, error no such block number [2] in index");
        assertRefused(
                query("GetBlockByNumber", text("+1")),
                "Failed to parse block number with error strconv.ParseUint: parsing \"+1\": invalid syntax");
        assertRefused(
                query("GetBlockByHash", text("x")),
                "Failed to get block hash x, error no such block hash [78] in index");
        assertRefused(
                query("GetBlockByTxID", text("x")),
                "Failed to get block for txID x, error no such transaction ID [x] in index");
        assertRefused(
                query("GetTransactionByID", text("x")),
                "Failed to get transaction with id x, error no such transaction ID [x] in index");
        assertRefused(query("GetBlockByNumber"), "missing 3rd argument");
        assertRefused(query("GetEverything", text("x")), "Requested function GetEverything not found.");
        assertRefused(call("reader", "qscc", text("GetChainInfo"), text("other")), "Invalid chain ID, other");
        assertRefused(callAsStranger("qscc", text("GetChainInfo"), text(RecordedLedger.NAME)), "access denied");
    }

    @Test
    void lsccListsNoChaincodes() {
        TestProposal explorers = new TestProposal("reader", "lscc", List.of(text("GetChaincodes")));
        explorers.channel.setChannelId(RecordedLedger.NAME);

        for (Response list : List.of(send(explorers), call("admin", "lscc", text("getinstalledchaincodes")))) {
            assertThat(list.getStatus()).isEqualTo(200);
            assertThat(list.getPayload()).isEmpty();
        }
        assertThat(ledger.peer.resources).containsExactly("lscc/GetInstantiatedChaincodes");
        assertRefused(call("member", "lscc", text("getinstalledchaincodes")), "access denied");
        assertRefused(call("admin", "lscc", text("deploy"), text("lab")), "LSCC is now read-only");
    }

    @Test
    void refusesAdministrationInFabricsWords() {
        String admins =
                "Failed verifying that proposal's creator satisfies local MSP principal during channelless check"
                        + " policy with policy [Admins]: [member is none]";

        assertRefused(
                call("member", "cscc", text("JoinChainBySnapshot"), text("/snapshots/7")),
                "access denied for [JoinChainBySnapshot]: [" + admins + "]");
        assertRefused(
                call("member", "cscc", text("JoinBySnapshotStatus")),
                "access denied for [JoinBySnapshotStatus]: " + admins);
    }

    @Test
    void passesOtherChaincodesOn() {
        assertRefused(call("reader", "fabcar", text("query")), "chaincode fabcar is not available");
    }

    @Test
    void aChaincodeThatHangsTakesNoPlacesOfItsNamesakeInAnotherChannel() {
        ApplicationChaincodes hanging = new ApplicationChaincodes() {
            @Override
            public CompletableFuture<ProposalResponse> process(UnpackedProposal proposal, Purpose purpose) {
                return new CompletableFuture<>();
            }

            @Override
            public List<Chaincode> in(ChannelId channel) {
                return List.of();
            }
        };
        EndorserService service = new EndorserService(
                ledger.channels,
                ledger.peer,
                ledger.peer,
                PEER,
                hanging,
                new EndorserSettings(1, Optional.empty(), ScriptedPeer.ENDORSER.metrics()));
        List<SignedProposal> proposals = Stream.of("one", "one", "one", "other")
                .map(channel -> {
                    TestProposal proposal = new TestProposal("member", "cc", List.of(text("query")));
                    proposal.channel.setChannelId(channel);
                    return proposal.signed();
                })
                .toList();

        assertThat(proposals.stream()
                        .map(signed -> service.process(UnpackedProposal.unpack(signed), Purpose.ENDORSEMENT)
                                .isDone()))
                .as("is refused as busy")
                .containsExactly(false, false, true, false);
        assertThat(ProposedChaincode.of(proposals.get(3))).contains("other/cc");
    }

    @Test
    void aProposalForAnUnknownChannelIsAnsweredSo() {
        TestProposal proposal = new TestProposal("admin", "cscc", Arrays.asList(text("GetChannels")));
        proposal.channel.setChannelId("other");

        assertRefused(send(proposal), "channel 'other' not found");
    }

    @Test
    void endorsesWhatIsAnsweredInAChannel() throws InvalidProtocolBufferException {
        TestProposal proposal =
                new TestProposal("reader", "qscc", List.of(text("GetChainInfo"), text(RecordedLedger.NAME)));
        proposal.channel.setChannelId(RecordedLedger.NAME);

        ProposalResponse answer = answer(proposal);

        ByteString endorser = answer.getEndorsement().getEndorser();
        assertThat(answer.getVersion()).isEqualTo(1);
        assertThat(endorser).isEqualTo(PEER.serialized());
        assertThat(new ModelledCrypto(PEER.mspId())
                        .verify(
                                endorser,
                                answer.getEndorsement().getSignature(),
                                answer.getPayload().concat(endorser)))
                .isTrue();
        ProposalResponsePayload payload = ProposalResponsePayload.parseFrom(answer.getPayload());
        assertThat(payload.getProposalHash()).isEqualTo(proposal.hash());
        ChaincodeAction action = ChaincodeAction.parseFrom(payload.getExtension());
        assertThat(action.getResponse()).isEqualTo(answer.getResponse());
        assertThat(action.getChaincodeId().getName()).isEqualTo("qscc");
        assertThat(action.getChaincodeId().getVersion()).isEqualTo("syscc");
        assertThat(action.getResults()).isEmpty();
    }

    @Test
    void endorsesNeitherErrorsNorWhatIsAskedOfThePeerAsAWhole() {
        TestProposal refused =
                new TestProposal("stranger", "qscc", List.of(text("GetChainInfo"), text(RecordedLedger.NAME)));
        refused.channel.setChannelId(RecordedLedger.NAME);

        assertThat(answer(refused).hasEndorsement()).isFalse();
        assertThat(answer(new TestProposal("member", "cscc", List.of(text("GetChannels"))))
                        .hasEndorsement())
                .isFalse();
    }

    @Test
    void malformedProposalsEndTheCall() {
        assertMalformed(proposal -> proposal.signature.clearNonce(), "nonce is empty");
        assertMalformed(proposal -> proposal.signature.clearCreator(), "creator is empty");
        assertMalformed(proposal -> proposal.channel.setTxId("made-up"), "incorrectly computed txid");
        assertMalformed(proposal -> proposal.channel.setEpoch(1), "epoch is non-zero");
        assertMalformed(proposal -> proposal.channel.setType(0), "invalid header type MESSAGE");
        TestProposal nameless = new TestProposal("admin", "", List.of(text("GetChannels")));
        assertThatThrownBy(() -> send(nameless)).hasMessageContaining("ChaincodeId.Name is empty");
    }

    private void assertMalformed(Consumer<TestProposal> spoil, String why) {
        TestProposal proposal = new TestProposal("admin", "cscc", Arrays.asList(text("GetChannels")));
        spoil.accept(proposal);

        assertThatThrownBy(() -> send(proposal))
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessageContaining("INVALID_ARGUMENT")
                .hasMessageContaining(why);
    }

    private Response query(String function, ByteString... rest) {
        ByteString[] arguments = new ByteString[rest.length + 2];
        arguments[0] = text(function);
        arguments[1] = text(RecordedLedger.NAME);
        System.arraycopy(rest, 0, arguments, 2, rest.length);
        return call("reader", "qscc", arguments);
    }

    private Response call(String caller, String chaincode, ByteString... arguments) {
        return send(new TestProposal(caller, chaincode, Arrays.asList(arguments)));
    }

    private Response callAsStranger(String chaincode, ByteString... arguments) {
        TestProposal proposal = new TestProposal("stranger", chaincode, Arrays.asList(arguments));
        proposal.channel.setChannelId(RecordedLedger.NAME);
        return send(proposal);
    }

    private Response send(TestProposal proposal) {
        return answer(proposal).getResponse();
    }

    private ProposalResponse answer(TestProposal proposal) {
        return EndorserGrpc.newBlockingStub(loopback.channel()).processProposal(proposal.signed());
    }

    private static Block block(Response response) throws InvalidProtocolBufferException {
        assertThat(response.getStatus()).as(response.getMessage()).isEqualTo(200);
        return Block.parseFrom(response.getPayload());
    }

    private static void assertRefused(Response response, String why) {
        assertThat(response.getStatus()).isEqualTo(500);
        assertThat(response.getMessage()).contains(why);
    }

    private static ByteString text(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
