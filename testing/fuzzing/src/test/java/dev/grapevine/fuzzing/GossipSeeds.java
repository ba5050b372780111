package dev.grapevine.fuzzing;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.proto.Capability;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Extensions;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PartHashes;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.Timestamp;
import dev.grapevine.proto.extension.Accusation;
import dev.grapevine.proto.extension.BlockDigest;
import dev.grapevine.proto.extension.BlockDigests;
import dev.grapevine.proto.extension.BlockRequest;
import dev.grapevine.proto.extension.Extension;
import dev.grapevine.proto.extension.Farewell;
import dev.grapevine.proto.extension.MembershipDigest;
import dev.grapevine.proto.extension.Probe;
import dev.grapevine.proto.extension.ProbeAnswer;
import dev.grapevine.proto.extension.ProbeRequest;
import dev.grapevine.proto.extension.Route;
import dev.grapevine.proto.extension.Rumours;
import dev.grapevine.proto.extension.StateInfoDigest;
import java.util.ArrayList;
import java.util.List;
import org.hyperledger.fabric.protos.gossip.Acknowledgement;
import org.hyperledger.fabric.protos.gossip.AliveMessage;
import org.hyperledger.fabric.protos.gossip.Chaincode;
import org.hyperledger.fabric.protos.gossip.ConnEstablish;
import org.hyperledger.fabric.protos.gossip.DataDigest;
import org.hyperledger.fabric.protos.gossip.DataMessage;
import org.hyperledger.fabric.protos.gossip.DataRequest;
import org.hyperledger.fabric.protos.gossip.DataUpdate;
import org.hyperledger.fabric.protos.gossip.GossipHello;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.GossipMessage.Tag;
import org.hyperledger.fabric.protos.gossip.LeadershipMessage;
import org.hyperledger.fabric.protos.gossip.Member;
import org.hyperledger.fabric.protos.gossip.MembershipRequest;
import org.hyperledger.fabric.protos.gossip.MembershipResponse;
import org.hyperledger.fabric.protos.gossip.Payload;
import org.hyperledger.fabric.protos.gossip.PeerIdentity;
import org.hyperledger.fabric.protos.gossip.PrivateDataMessage;
import org.hyperledger.fabric.protos.gossip.PrivatePayload;
import org.hyperledger.fabric.protos.gossip.Properties;
import org.hyperledger.fabric.protos.gossip.PullMsgType;
import org.hyperledger.fabric.protos.gossip.RemotePvtDataRequest;
import org.hyperledger.fabric.protos.gossip.RemoteStateRequest;
import org.hyperledger.fabric.protos.gossip.RemoteStateResponse;
import org.hyperledger.fabric.protos.gossip.StateInfo;
import org.hyperledger.fabric.protos.gossip.StateInfoPullRequest;
import org.hyperledger.fabric.protos.gossip.StateInfoSnapshot;

/** One well-formed message of each kind, as {@link #SENDER} would send it in {@link #CHANNEL}. */
final class GossipSeeds {
    static final MspId ORGANISATION = new MspId("Org1MSP");
    static final ChannelId CHANNEL = new ChannelId("fuzzed");
    static final SigningIdentity SENDER = ModelledCrypto.identity(ORGANISATION, "sender");
    /** The chain's first blocks, of which a node under test has the first. */
    static final List<ByteString> CHAIN = ModelledCrypto.chain(CHANNEL, 4, 20);

    private static final ByteString PKI_ID = SENDER.pkiId().bytes();
    private static final Timestamp NOW = new Timestamp(1_795_262_400_000_000_000L, 5);

    private GossipSeeds() {}

    static List<ByteString> all() {
        List<ByteString> seeds = new ArrayList<>();
        for (GossipMessage.Builder message : List.of(
                message(Tag.EMPTY).setAliveMsg(alive()),
                message(Tag.EMPTY)
                        .setMemReq(MembershipRequest.newBuilder()
                                .setSelfInformation(signed(message(Tag.EMPTY).setAliveMsg(alive()))
                                        .envelope())),
                message(Tag.EMPTY)
                        .setMemRes(MembershipResponse.newBuilder()
                                .addAlive(signed(message(Tag.EMPTY).setAliveMsg(alive()))
                                        .envelope())
                                .addDead(signed(message(Tag.EMPTY).setAliveMsg(alive()))
                                        .envelope())),
                message(Tag.EMPTY).setConn(introduction()),
                message(Tag.EMPTY).setNonce(7).setAck(Acknowledgement.getDefaultInstance()),
                message(Tag.CHAN_OR_ORG).setStateInfo(stateInfo()),
                inChannel(Tag.CHAN_OR_ORG)
                        .setStateSnapshot(StateInfoSnapshot.newBuilder()
                                .addElements(signed(message(Tag.CHAN_OR_ORG).setStateInfo(stateInfo()))
                                        .envelope())),
                message(Tag.CHAN_OR_ORG)
                        .setStateInfoPullReq(
                                StateInfoPullRequest.newBuilder().setChannelMAC(CHANNEL.mac(SENDER.pkiId()))),
                inChannel(Tag.CHAN_AND_ORG).setDataMsg(block(1)),
                inChannel(Tag.CHAN_AND_ORG)
                        .setLeadershipMsg(LeadershipMessage.newBuilder()
                                .setPkiId(PKI_ID)
                                .setTimestamp(NOW.toWire())
                                .setIsDeclaration(true)),
                inChannel(Tag.CHAN_OR_ORG)
                        .setStateRequest(RemoteStateRequest.newBuilder().setEndSeqNum(3)),
                inChannel(Tag.CHAN_OR_ORG)
                        .setStateResponse(RemoteStateResponse.newBuilder()
                                .addPayloads(block(1).getPayload())
                                .addPayloads(block(2).getPayload())),
                inChannel(Tag.CHAN_ONLY)
                        .setPrivateData(PrivateDataMessage.newBuilder()
                                .setPayload(PrivatePayload.newBuilder().setPrivateRwset(PKI_ID))),
                inChannel(Tag.CHAN_ONLY).setPrivateReq(RemotePvtDataRequest.getDefaultInstance()))) {
            seeds.add(signed(message).wire());
        }
        seeds.addAll(pull(PullMsgType.BLOCK_MSG, inChannel(Tag.CHAN_AND_ORG), ByteString.copyFromUtf8("1")));
        seeds.addAll(pull(PullMsgType.IDENTITY_MSG, message(Tag.EMPTY), PKI_ID));
        seeds.addAll(extensions());
        seeds.addAll(SharedDataSeeds.all());
        return seeds;
    }

    static GossipMessage.Builder message(Tag tag) {
        return GossipMessage.newBuilder().setTag(tag);
    }

    private static GossipMessage.Builder inChannel(Tag tag) {
        return message(tag).setChannel(CHANNEL.bytes());
    }

    static SignedGossipMessage signed(GossipMessage.Builder message) {
        return SignedGossipMessage.signed(message.build(), SENDER).withSecret("sender.org1:7051", SENDER);
    }

    static AliveMessage alive() {
        return Capability.mark(
                        AliveMessage.newBuilder()
                                .setMembership(
                                        Member.newBuilder().setPkiId(PKI_ID).setEndpoint("sender.org1:7051"))
                                .setIdentity(SENDER.serialized())
                                .setTimestamp(NOW.toWire()),
                        Capability.REVISION,
                        0)
                .build();
    }

    static ConnEstablish introduction() {
        return Capability.mark(ConnEstablish.newBuilder().setPkiId(PKI_ID).setIdentity(SENDER.serialized()))
                .build();
    }

    static StateInfo stateInfo() {
        return StateInfo.newBuilder()
                .setPkiId(PKI_ID)
                .setChannelMAC(CHANNEL.mac(SENDER.pkiId()))
                .setTimestamp(NOW.toWire())
                .setProperties(Properties.newBuilder()
                        .setLedgerHeight(3)
                        .addChaincodes(Chaincode.newBuilder().setName("basic").setVersion("1")))
                .build();
    }

    private static DataMessage block(int number) {
        return DataMessage.newBuilder()
                .setPayload(Payload.newBuilder().setSeqNum(number).setData(CHAIN.get(number)))
                .build();
    }

    private static List<ByteString> pull(PullMsgType type, GossipMessage.Builder frame, ByteString id) {
        GossipMessage item = type == PullMsgType.BLOCK_MSG
                ? inChannel(Tag.CHAN_AND_ORG).setDataMsg(block(1)).build()
                : message(Tag.EMPTY)
                        .setPeerIdentity(
                                PeerIdentity.newBuilder().setPkiId(PKI_ID).setCert(SENDER.serialized()))
                        .build();
        return List.of(
                unsigned(frame.setHello(
                        GossipHello.newBuilder().setNonce(1).setMsgType(type).build())),
                unsigned(frame.setDataDig(DataDigest.newBuilder()
                        .setNonce(1)
                        .setMsgType(type)
                        .addDigests(id)
                        .build())),
                unsigned(frame.setDataReq(DataRequest.newBuilder()
                        .setNonce(1)
                        .setMsgType(type)
                        .addDigests(id)
                        .build())),
                unsigned(frame.setDataUpdate(DataUpdate.newBuilder()
                        .setNonce(1)
                        .setMsgType(type)
                        .addData(signed(item.toBuilder()).envelope())
                        .build())));
    }

    private static ByteString unsigned(GossipMessage.Builder message) {
        return SignedGossipMessage.unsigned(message.build()).wire();
    }

    private static List<ByteString> extensions() {
        ByteString accusation = statement(Extension.newBuilder()
                .setAccusation(Accusation.newBuilder().setAccused(PKI_ID).setAccuser(PKI_ID)));
        ByteString farewell = statement(
                Extension.newBuilder().setFarewell(Farewell.newBuilder().setPeer(PKI_ID)));
        ByteString alive = signed(message(Tag.EMPTY).setAliveMsg(alive())).wire();
        BlockDigest digest = BlockDigest.newBuilder()
                .setNumber(1)
                .setHeaderHash(PKI_ID)
                .setRoute(Route.newBuilder().setFirst(1).setLength(-1).setSparse(true))
                .build();
        MembershipDigest.Builder members = MembershipDigest.newBuilder();
        StateInfoDigest.Builder infos = StateInfoDigest.newBuilder();
        PartHashes hashes = new PartHashes.Builder().add(SENDER.pkiId(), 5).build();
        hashes.forEach(members::addHashes);
        hashes.forEach(infos::addHashes);
        return List.of(
                of(Extension.newBuilder()
                        .setProbe(Probe.newBuilder()
                                .setNumber(3)
                                .addStatements(accusation)
                                .addStatements(alive))),
                of(Extension.newBuilder()
                        .setProbeAnswer(ProbeAnswer.newBuilder().setAlive(true).addStatements(farewell))),
                of(Extension.newBuilder()
                        .setProbeRequest(ProbeRequest.newBuilder().setTarget(PKI_ID))),
                of(Extension.newBuilder().setRumours(Rumours.newBuilder().addStatements(farewell))),
                of(Extension.newBuilder().setMembershipDigest(members)),
                inChannel(Extension.newBuilder().setStateInfoDigest(infos)),
                inChannel(Extension.newBuilder()
                        .setBlockDigests(
                                BlockDigests.newBuilder().addDigest(digest).setLimit(9))),
                inChannel(Extension.newBuilder()
                        .setBlockRequest(BlockRequest.newBuilder().setNumber(1).setHeaderHash(PKI_ID))));
    }

    private static ByteString statement(Extension.Builder extension) {
        return SignedGossipMessage.signed(Extensions.message(extension.build()).message(), SENDER)
                .wire();
    }

    private static ByteString of(Extension.Builder extension) {
        return Extensions.message(extension.build()).wire();
    }

    private static ByteString inChannel(Extension.Builder extension) {
        return Extensions.message(extension.build(), CHANNEL)
                .withRoute(Route.getDefaultInstance())
                .wire();
    }
}
