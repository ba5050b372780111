package dev.grapevine.fuzzing;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Timestamp;
import dev.grapevine.base.Sha256;
import dev.grapevine.cluster.MemberAdmin;
import dev.grapevine.cluster.admin.AdminGate;
import dev.grapevine.ledger.RecordedChain;
import dev.grapevine.proto.BoundedParser;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.admin.AdminRequest;
import dev.grapevine.proto.admin.ChallengeRequest;
import dev.grapevine.proto.admin.ChallengeResponse;
import dev.grapevine.proto.admin.LeaveChannel;
import dev.grapevine.proto.admin.OperationReport;
import dev.grapevine.proto.admin.PeerList;
import dev.grapevine.proto.admin.SignedAdminRequest;
import dev.grapevine.services.AccessControl;
import dev.grapevine.services.MemoryChain;
import dev.grapevine.services.ScriptedPeer;
import dev.grapevine.services.ServedChannels;
import dev.grapevine.services.admin.AdminService;
import dev.grapevine.services.admin.LedgerOperations;
import dev.grapevine.services.admin.LocalAdmin;
import dev.grapevine.services.deliver.BlockEventService;
import dev.grapevine.services.deliver.DeliverService;
import dev.grapevine.services.discovery.DiscoveryService;
import dev.grapevine.services.endorser.EndorserService;
import io.grpc.stub.StreamObserver;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Header;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import org.hyperledger.fabric.protos.discovery.AuthInfo;
import org.hyperledger.fabric.protos.discovery.ConfigQuery;
import org.hyperledger.fabric.protos.discovery.LocalPeerQuery;
import org.hyperledger.fabric.protos.discovery.PeerMembershipQuery;
import org.hyperledger.fabric.protos.discovery.Query;
import org.hyperledger.fabric.protos.discovery.Request;
import org.hyperledger.fabric.protos.discovery.SignedRequest;
import org.hyperledger.fabric.protos.orderer.SeekInfo;
import org.hyperledger.fabric.protos.orderer.SeekNewest;
import org.hyperledger.fabric.protos.orderer.SeekOldest;
import org.hyperledger.fabric.protos.orderer.SeekPosition;
import org.hyperledger.fabric.protos.peer.ChaincodeHeaderExtension;
import org.hyperledger.fabric.protos.peer.ChaincodeID;
import org.hyperledger.fabric.protos.peer.ChaincodeInput;
import org.hyperledger.fabric.protos.peer.ChaincodeInvocationSpec;
import org.hyperledger.fabric.protos.peer.ChaincodeProposalPayload;
import org.hyperledger.fabric.protos.peer.ChaincodeSpec;
import org.hyperledger.fabric.protos.peer.Proposal;
import org.hyperledger.fabric.protos.peer.SignedProposal;

/** The requests of clients to a node's services; each client may do everything. */
final class Clients {
    private static final Clock CLOCK = Clock.fixed(MadeNetwork.NOW, ZoneOffset.UTC);
    private static final Duration WINDOW = Duration.ofMinutes(15);
    private static final Timestamp NOW =
            Timestamp.newBuilder().setSeconds(MadeNetwork.NOW.getEpochSecond()).build();
    private static final ByteString CALLER = ByteString.copyFromUtf8("a caller");
    private static final OneChannel CHANNEL = new OneChannel();
    private static final ServedChannels CHANNELS = CHANNEL.ledger.channels;
    private static final ScriptedPeer NOBODY = CHANNEL.ledger.peer;

    private Clients() {}

    static Target proposal() {
        EndorserService service =
                new EndorserService(CHANNELS, CHANNEL, CHANNEL, MadeNetwork.peer(), NOBODY, ScriptedPeer.ENDORSER);
        List<ByteString> seeds = List.of(
                proposal("cscc", "GetChannels"),
                proposal("cscc", "JoinChain", MadeNetwork.GENESIS.toByteString()),
                proposal("cscc", "GetConfigBlock", RecordedChain.CHANNEL.bytes()),
                proposal("cscc", "GetChannelConfig", RecordedChain.CHANNEL.bytes()),
                proposal("qscc", "GetChainInfo", RecordedChain.CHANNEL.bytes()),
                proposal("qscc", "GetBlockByNumber", RecordedChain.CHANNEL.bytes(), ByteString.copyFromUtf8("0")),
                proposal("qscc", "GetTransactionByID", RecordedChain.CHANNEL.bytes(), CALLER));
        return new Target(
                seeds,
                input -> service.processProposal(
                        BoundedParser.parse(signed(input), SignedProposal.getDefaultInstance()), new Client<>()));
    }

    private static ByteString signed(ByteString proposal) {
        return SignedProposal.newBuilder()
                .setProposalBytes(proposal)
                .setSignature(CALLER)
                .build()
                .toByteString();
    }

    private static ByteString proposal(String chaincode, String function, ByteString... arguments) {
        SignatureHeader signature =
                SignatureHeader.newBuilder().setNonce(CALLER).setCreator(CALLER).build();
        ChaincodeHeaderExtension extension = ChaincodeHeaderExtension.newBuilder()
                .setChaincodeId(ChaincodeID.newBuilder().setName(chaincode))
                .build();
        ChannelHeader channel = ChannelHeader.newBuilder()
                .setType(HeaderType.ENDORSER_TRANSACTION_VALUE)
                .setTxId(Hex.of(Sha256.of(CALLER, CALLER)))
                .setExtension(extension.toByteString())
                .build();
        ChaincodeInput input = ChaincodeInput.newBuilder()
                .addArgs(ByteString.copyFromUtf8(function))
                .addAllArgs(List.of(arguments))
                .build();
        ChaincodeInvocationSpec invocation = ChaincodeInvocationSpec.newBuilder()
                .setChaincodeSpec(ChaincodeSpec.newBuilder().setInput(input))
                .build();
        return Proposal.newBuilder()
                .setHeader(Header.newBuilder()
                        .setChannelHeader(channel.toByteString())
                        .setSignatureHeader(signature.toByteString())
                        .build()
                        .toByteString())
                .setPayload(ChaincodeProposalPayload.newBuilder()
                        .setInput(invocation.toByteString())
                        .build()
                        .toByteString())
                .build()
                .toByteString();
    }

    /** The payload of a request for blocks, filtered and not. */
    static Target seek() {
        MemoryChain chain = new MemoryChain(MadeNetwork.GENESIS, MadeNetwork.block(MadeNetwork.transaction()));
        BlockEventService service = new BlockEventService(
                name -> Optional.of(chain),
                name -> Optional.of(chain),
                Optional.empty(),
                new DeliverService.Limits(CLOCK, WINDOW, false),
                Runnable::run,
                () -> ByteString.EMPTY,
                Meters.NONE);
        SeekPosition oldest = SeekPosition.newBuilder()
                .setOldest(SeekOldest.getDefaultInstance())
                .build();
        SeekPosition newest = SeekPosition.newBuilder()
                .setNewest(SeekNewest.getDefaultInstance())
                .build();
        return new Target(List.of(seek(oldest, newest), seek(newest, newest)), input -> {
            Envelope envelope =
                    Envelope.newBuilder().setPayload(input).setSignature(CALLER).build();
            for (StreamObserver<Envelope> stream :
                    List.of(service.deliver(new Client<>()), service.deliverFiltered(new Client<>()))) {
                stream.onNext(envelope);
                stream.onCompleted();
            }
        });
    }

    private static ByteString seek(SeekPosition start, SeekPosition stop) {
        ChannelHeader channel = ChannelHeader.newBuilder()
                .setChannelId(RecordedChain.CHANNEL.name())
                .setTimestamp(NOW)
                .build();
        return Payload.newBuilder()
                .setHeader(Header.newBuilder().setChannelHeader(channel.toByteString()))
                .setData(SeekInfo.newBuilder()
                        .setStart(start)
                        .setStop(stop)
                        .build()
                        .toByteString())
                .build()
                .toByteString();
    }

    /** The event that a subscriber to filtered blocks gets for an ordered transaction. */
    static Target eventOfTransaction() {
        return new Target(List.of(MadeNetwork.transaction()), input -> {
            MemoryChain channel = new MemoryChain(MadeNetwork.GENESIS, MadeNetwork.block(input));
            BlockEventService service = new BlockEventService(
                    name -> Optional.of(channel),
                    name -> Optional.of(channel),
                    Optional.empty(),
                    new DeliverService.Limits(CLOCK, WINDOW, false),
                    Runnable::run,
                    () -> ByteString.EMPTY,
                    Meters.NONE);
            SeekPosition newest = SeekPosition.newBuilder()
                    .setNewest(SeekNewest.getDefaultInstance())
                    .build();
            service.deliverFiltered(new Client<>())
                    .onNext(Envelope.newBuilder()
                            .setPayload(seek(newest, newest))
                            .setSignature(CALLER)
                            .build());
        });
    }

    static Target discovery() {
        DiscoveryService service = new DiscoveryService(
                CHANNELS, CHANNEL, NOBODY, AccessControl.LocalRole.MEMBER, false, () -> ByteString.EMPTY);

        String name = RecordedChain.CHANNEL.name();
        ByteString seed = Request.newBuilder()
                .setAuthentication(AuthInfo.newBuilder().setClientIdentity(CALLER))
                .addQueries(Query.newBuilder().setLocalPeers(LocalPeerQuery.getDefaultInstance()))
                .addQueries(Query.newBuilder().setChannel(name).setPeerQuery(PeerMembershipQuery.getDefaultInstance()))
                .addQueries(Query.newBuilder().setChannel(name).setConfigQuery(ConfigQuery.getDefaultInstance()))
                .build()
                .toByteString();
        return new Target(
                List.of(seed),
                input -> service.discover(
                        SignedRequest.newBuilder().setPayload(input).build(), new Client<>()));
    }

    /** The part of an administrator's request beside its challenge. */
    static Target administration() {
        LedgerOperations operations =
                new LedgerOperations((wanted, progress) -> OperationReport.getDefaultInstance(), Runnable::run);
        AdminService service = new AdminService(
                CHANNELS,
                new LocalAdmin(CHANNELS, CHANNEL, CHANNEL, channel -> List.of(), operations, Runnable::run),
                CHANNEL,
                NOBODY,
                () -> CompletableFuture.completedFuture(List.of()),
                query -> CompletableFuture.completedFuture(PeerList.getDefaultInstance()),
                () -> CompletableFuture.completedFuture(Verdict.accepted(true)),
                new MemberAdmin.Uses(
                        wanted -> CompletableFuture.completedFuture(Map.of()), (wanted, mayStay, client) -> {}),
                new AdminGate.Binding(false, ByteString.EMPTY),
                CLOCK,
                () -> ByteString.EMPTY);
        ByteString seed = AdminRequest.newBuilder()
                .setCreator(CALLER)
                .setLeaveChannel(LeaveChannel.newBuilder().setChannel(RecordedChain.CHANNEL.name()))
                .build()
                .toByteString();
        return new Target(List.of(seed), input -> {
            Client<ChallengeResponse> asking = new Client<>();
            service.challenge(ChallengeRequest.getDefaultInstance(), asking);
            ByteString challenge = AdminRequest.newBuilder()
                    .setChallenge(asking.answer().getChallenge())
                    .build()
                    .toByteString();
            SignedAdminRequest request = SignedAdminRequest.newBuilder()
                    .setPayload(input.concat(challenge))
                    .build();
            service.leaveChannel(request, new Client<>());
            service.channelStatus(request, new Client<>());
        });
    }

    /** All methods take requests that a marshaller has read. */
    static Target request() {
        return new Target(new ArrayList<>(List.of(signed(proposal("cscc", "GetChannels")))), input -> {
            try {
                var unused = List.of(
                        BoundedParser.parse(input, SignedProposal.getDefaultInstance()),
                        BoundedParser.parse(input, Envelope.getDefaultInstance()),
                        BoundedParser.parse(input, SignedRequest.getDefaultInstance()));
            } catch (InvalidProtocolBufferException refused) {
                // Taken for an empty request.
            }
        });
    }
}
