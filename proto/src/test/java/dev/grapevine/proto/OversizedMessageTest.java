package dev.grapevine.proto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnsafeByteOperations;
import java.util.Collections;
import java.util.List;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockData;
import org.hyperledger.fabric.protos.gossip.AliveMessage;
import org.hyperledger.fabric.protos.gossip.DataDigest;
import org.hyperledger.fabric.protos.gossip.DataMessage;
import org.hyperledger.fabric.protos.gossip.Envelope;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.Member;
import org.hyperledger.fabric.protos.gossip.MembershipResponse;
import org.hyperledger.fabric.protos.gossip.Payload;
import org.hyperledger.fabric.protos.gossip.PvtDataDigest;
import org.hyperledger.fabric.protos.gossip.RemotePvtDataRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member's message may take memory only as far as its type needs it. */
class OversizedMessageTest {
    private static final int MIB = 1 << 20;

    /** The tag of a repeated message or byte string and a length of zero, over and over, as one field of a gossip message. */
    private static ByteString emptyElements(int content, int element, int bytes) {
        byte[] elements = new byte[bytes];
        for (int i = 0; i < bytes; i += 2) {
            elements[i] = (byte) (element << 3 | 2);
        }
        return GossipMessage.newBuilder()
                .setUnknownFields(UnknownFieldSet.newBuilder()
                        .addField(
                                content,
                                UnknownFieldSet.Field.newBuilder()
                                        .addLengthDelimited(UnsafeByteOperations.unsafeWrap(elements))
                                        .build())
                        .build())
                .build()
                .toByteString();
    }

    private static ByteString wire(ByteString payload) {
        return Envelope.newBuilder().setPayload(payload).build().toByteString();
    }

    @ParameterizedTest
    @ValueSource(
            ints = {
                GossipMessage.MEM_RES_FIELD_NUMBER,
                GossipMessage.STATE_SNAPSHOT_FIELD_NUMBER,
                GossipMessage.STATE_RESPONSE_FIELD_NUMBER,
                GossipMessage.DATA_UPDATE_FIELD_NUMBER
            })
    void millionsOfEmptyElementsAreRefusedBeforeAnythingIsMadeOfThem(int content) {
        int element = content == GossipMessage.DATA_UPDATE_FIELD_NUMBER ? 2 : 1;
        ByteString wire = wire(emptyElements(content, element, 32 * MIB));

        assertThatThrownBy(() -> SignedGossipMessage.parse(wire))
                .isInstanceOf(MalformedMessageException.class)
                .hasMessageContaining("too many protobuf fields");
    }

    @Test
    void unknownFieldsCountForMoreBecauseTheyAreKept() {
        ByteString unknown = ByteString.copyFrom(Collections.nCopies(200, ByteString.copyFrom(new byte[] {0x78, 1})));

        assertThatThrownBy(() -> SignedGossipMessage.parse(wire(unknown)))
                .isInstanceOf(MalformedMessageException.class)
                .hasMessageContaining("too many protobuf fields");
    }

    @Test
    void onlyBlocksMayBeLarge() throws MalformedMessageException {
        ByteString large = ByteString.copyFrom(new byte[34 * MIB]);
        GossipMessage block = GossipMessage.newBuilder()
                .setDataMsg(
                        DataMessage.newBuilder().setPayload(Payload.newBuilder().setData(large)))
                .build();
        GossipMessage alive = GossipMessage.newBuilder()
                .setAliveMsg(AliveMessage.newBuilder()
                        .setMembership(Member.newBuilder().setMetadata(large.substring(0, MIB))))
                .build();
        GossipMessage digest = GossipMessage.newBuilder()
                .setDataDig(DataDigest.newBuilder().addDigests(large.substring(0, 2 * MIB)))
                .build();
        GossipMessage members = GossipMessage.newBuilder()
                .setMemRes(MembershipResponse.newBuilder()
                        .addAlive(Envelope.newBuilder().setPayload(large)))
                .build();

        assertThat(SignedGossipMessage.parse(wire(block.toByteString())).message())
                .isEqualTo(block);
        for (GossipMessage other : List.of(alive, digest, members)) {
            assertThatThrownBy(() -> SignedGossipMessage.parse(wire(other.toByteString())))
                    .as("%s", other.getContentCase())
                    .hasMessageContaining("exceed the size limit of this message type");
        }
    }

    /** A Go peer's reconciler asks for all missing write sets of {@code reconcileBatchSize} blocks in one request. */
    @Test
    void aRequestForPrivateDataMayNameTheWriteSetsOfManyBlocks() throws MalformedMessageException {
        PvtDataDigest digest = PvtDataDigest.newBuilder()
                .setNamespace("marbles")
                .setCollection("_implicit_org_Org1MSP")
                .setBlockSeq(100_000)
                .setSeqInBlock(499)
                .build();
        GossipMessage request = GossipMessage.newBuilder()
                .setPrivateReq(RemotePvtDataRequest.newBuilder().addAllDigests(Collections.nCopies(100 * 500, digest)))
                .build();

        assertThat(SignedGossipMessage.parse(wire(request.toByteString()))
                        .message()
                        .getPrivateReq()
                        .getDigestsCount())
                .isEqualTo(50_000);
    }

    @Test
    void aSmallBlockBesideItDoesNotMakeAnotherMessageALargeOne() {
        ByteString both = GossipMessage.newBuilder()
                .setDataMsg(DataMessage.getDefaultInstance())
                .build()
                .toByteString()
                .concat(GossipMessage.newBuilder()
                        .setAliveMsg(AliveMessage.newBuilder().setIdentity(ByteString.copyFrom(new byte[MIB])))
                        .build()
                        .toByteString());

        assertThatThrownBy(() -> SignedGossipMessage.parse(wire(both))).isInstanceOf(MalformedMessageException.class);
    }

    @Test
    void whatIsAroundAPayloadIsSmall() {
        ByteString signed = Envelope.newBuilder()
                .setSignature(ByteString.copyFrom(new byte[MIB]))
                .build()
                .toByteString();

        assertThatThrownBy(() -> SignedGossipMessage.parse(signed)).hasMessageContaining("besides its payload");
    }

    @Test
    void blocksAreCountedToo() throws InvalidProtocolBufferException {
        Block full = Block.newBuilder()
                .setData(BlockData.newBuilder()
                        .addAllData(Collections.nCopies(10_000, ByteString.copyFrom(new byte[1_000]))))
                .build();
        byte[] elements = new byte[MIB];
        for (int i = 0; i < elements.length; i += 2) {
            elements[i] = 0x0a;
        }

        assertThat(BoundedParser.parse(full.toByteString(), Block.getDefaultInstance()))
                .isEqualTo(full);
        assertThatThrownBy(() ->
                        BoundedParser.parse(UnsafeByteOperations.unsafeWrap(elements), BlockData.getDefaultInstance()))
                .hasMessageContaining("too many protobuf fields");
    }

    @Test
    void aDenseMessageMustFitTheMemoryForGossip() {
        ByteString wire = wire(emptyElements(GossipMessage.PRIVATERES_FIELD_NUMBER, 1, 32 * MIB));

        assertThatThrownBy(() -> SignedGossipMessage.parse(wire)).hasMessageContaining("too many protobuf fields");
    }

    @Test
    void aDenseMessageGetsLessRoomInsideAnotherAndNoneInAHandshake() throws MalformedMessageException {
        ByteString wire = wire(emptyElements(GossipMessage.PRIVATEREQ_FIELD_NUMBER, 1, MIB / 4));
        ByteString small = wire(emptyElements(GossipMessage.PRIVATEREQ_FIELD_NUMBER, 1, 20_000));

        assertThat(SignedGossipMessage.parse(wire).denseBytes()).isGreaterThan(4 * MIB);
        assertThatThrownBy(() -> new InnerMessages(1).parse(wire)).hasMessageContaining("too many protobuf fields");
        assertThatThrownBy(() -> SignedGossipMessage.parseHandshake(small))
                .hasMessageContaining("too many protobuf fields");
    }
}
