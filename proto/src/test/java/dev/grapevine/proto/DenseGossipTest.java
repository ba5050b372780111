package dev.grapevine.proto;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.extension.Extension;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockData;
import org.hyperledger.fabric.protos.gossip.Chaincode;
import org.hyperledger.fabric.protos.gossip.DataDigest;
import org.hyperledger.fabric.protos.gossip.DataRequest;
import org.hyperledger.fabric.protos.gossip.Envelope;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.MembershipResponse;
import org.hyperledger.fabric.protos.gossip.Properties;
import org.hyperledger.fabric.protos.gossip.PvtDataDigest;
import org.hyperledger.fabric.protos.gossip.RemotePvtDataRequest;
import org.hyperledger.fabric.protos.gossip.StateInfo;
import org.hyperledger.fabric.protos.gossip.StateInfoSnapshot;
import org.junit.jupiter.api.Test;

/** The densest messages of honest peers are accepted, at ten times their usual size. */
class DenseGossipTest {
    private static final int WRITE_SETS = 15_000;

    private static PvtDataDigest digest(int index) {
        return PvtDataDigest.newBuilder()
                .setNamespace("c")
                .setCollection("s")
                .setBlockSeq(1 + index % 10)
                .setSeqInBlock(1 + index % 100)
                .build();
    }

    private static GossipMessage request() {
        RemotePvtDataRequest.Builder request = RemotePvtDataRequest.newBuilder();
        IntStream.range(0, WRITE_SETS).forEach(index -> request.addDigests(digest(index)));
        return GossipMessage.newBuilder().setPrivateReq(request).build();
    }

    private static GossipMessage stateInfo() {
        Properties.Builder properties = Properties.newBuilder();
        IntStream.range(0, 10_000)
                .forEach(index -> properties.addChaincodes(
                        Chaincode.newBuilder().setName("c" + index).setVersion("1")));
        return GossipMessage.newBuilder()
                .setStateInfo(StateInfo.newBuilder().setProperties(properties))
                .build();
    }

    private static ByteString wire(GossipMessage message) {
        return SignedGossipMessage.unsigned(message).wire();
    }

    private static void assertAccepted(GossipMessage.Builder message) throws MalformedMessageException {
        assertThat(SignedGossipMessage.parse(wire(message.build())).message()).isEqualTo(message.build());
    }

    @Test
    void aGoPeerMayAskForAllWriteSetsOfTenBlocks() throws MalformedMessageException {
        assertAccepted(request().toBuilder());
    }

    @Test
    void aResponseMayHaveThousandsOfShortWriteSets() throws MalformedMessageException {
        GossipMessage.Builder message = GossipMessage.newBuilder();
        for (int index = 0; index < WRITE_SETS; index++) {
            message.getPrivateResBuilder()
                    .addElementsBuilder()
                    .setDigest(digest(index))
                    .addPayload(ByteString.copyFromUtf8("12345678"));
        }
        assertAccepted(message);
    }

    @Test
    void aPushMayDescribeThousandsOfCollections() throws MalformedMessageException {
        GossipMessage.Builder message = GossipMessage.newBuilder();
        for (int index = 0; index < 5_000; index++) {
            message.getPrivateDataBuilder()
                    .getPayloadBuilder()
                    .getCollectionConfigsBuilder()
                    .addConfigBuilder()
                    .getStaticCollectionConfigBuilder()
                    .setName("c" + index)
                    .setMaximumPeerCount(1)
                    .setMemberOnlyRead(true);
        }
        assertAccepted(message);
    }

    @Test
    void aPullMayListThousandsOfBlockNumbers() throws MalformedMessageException {
        List<ByteString> numbers = IntStream.range(0, 20_000)
                .mapToObj(number -> ByteString.copyFromUtf8(Integer.toString(number)))
                .toList();
        assertAccepted(
                GossipMessage.newBuilder().setDataDig(DataDigest.newBuilder().addAllDigests(numbers)));
        assertAccepted(
                GossipMessage.newBuilder().setDataReq(DataRequest.newBuilder().addAllDigests(numbers)));
    }

    @Test
    void aPeerMayAdvertiseThousandsOfChaincodesAlsoInsideAnotherMessage() throws MalformedMessageException {
        assertAccepted(stateInfo().toBuilder());
        assertThat(new InnerMessages(1).parse(wire(stateInfo())).message()).isEqualTo(stateInfo());
    }

    @Test
    void anExtensionMayListThousandsOfShortEntries() throws MalformedMessageException {
        Extension.Builder entries = Extension.newBuilder();
        for (int index = 0; index < 5_000; index++) {
            entries.getDataEntriesBuilder()
                    .addRetiredBuilder()
                    .setScope("s")
                    .setName("n")
                    .setKey("k" + index)
                    .setVersion(1);
        }

        assertThat(SignedGossipMessage.parse(Extensions.message(entries.build()).wire())
                        .extension())
                .contains(entries.build());
    }

    /** Each element of these lists has a signature, so they are never dense and need no allowance. */
    @Test
    void listsOfSignedStatementsAndTransactionsAreNotDense() throws Exception {
        ByteString signature = ByteString.copyFrom(new byte[64]);
        Envelope.Builder statement = Envelope.newBuilder().setPayload(signature).setSignature(signature);
        statement
                .getSecretEnvelopeBuilder()
                .setPayload(ByteString.copyFromUtf8("a:1"))
                .setSignature(signature);
        List<Envelope> statements = Collections.nCopies(20_000, statement.build());
        Block block = Block.newBuilder()
                .setData(BlockData.newBuilder().addAllData(Collections.nCopies(100_000, signature)))
                .build();

        assertAccepted(GossipMessage.newBuilder()
                .setMemRes(MembershipResponse.newBuilder().addAllAlive(statements)));
        assertAccepted(GossipMessage.newBuilder()
                .setStateSnapshot(StateInfoSnapshot.newBuilder().addAllElements(statements)));
        assertThat(BoundedParser.parse(block.toByteString(), Block.getDefaultInstance()))
                .isEqualTo(block);
    }
}
