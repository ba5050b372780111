package dev.grapevine.services.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Maps;
import com.google.protobuf.ByteString;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.services.AccessControl;
import dev.grapevine.services.Loopback;
import dev.grapevine.services.RecordedLedger;
import dev.grapevine.services.ScriptedPeer;
import dev.grapevine.services.VisiblePeer;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import org.hyperledger.fabric.protos.discovery.AuthInfo;
import org.hyperledger.fabric.protos.discovery.ChaincodeQuery;
import org.hyperledger.fabric.protos.discovery.ConfigQuery;
import org.hyperledger.fabric.protos.discovery.DiscoveryGrpc;
import org.hyperledger.fabric.protos.discovery.LocalPeerQuery;
import org.hyperledger.fabric.protos.discovery.Peer;
import org.hyperledger.fabric.protos.discovery.PeerMembershipQuery;
import org.hyperledger.fabric.protos.discovery.Peers;
import org.hyperledger.fabric.protos.discovery.Query;
import org.hyperledger.fabric.protos.discovery.QueryResult;
import org.hyperledger.fabric.protos.discovery.Request;
import org.hyperledger.fabric.protos.discovery.SignedRequest;
import org.hyperledger.fabric.protos.gossip.Chaincode;
import org.hyperledger.fabric.protos.peer.ChaincodeCall;
import org.hyperledger.fabric.protos.peer.ChaincodeInterest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiscoveryServiceTest {
    private static final ByteString TLS_HASH = ByteString.copyFromUtf8("hash of the client's certificate");
    private static final Query LOCAL = Query.newBuilder()
            .setLocalPeers(LocalPeerQuery.getDefaultInstance())
            .build();
    private static final Query IN_CHANNEL = Query.newBuilder()
            .setChannel(RecordedLedger.NAME)
            .setPeerQuery(PeerMembershipQuery.getDefaultInstance())
            .build();
    private static final Query CONFIG = Query.newBuilder()
            .setChannel(RecordedLedger.NAME)
            .setConfigQuery(ConfigQuery.getDefaultInstance())
            .build();

    @AutoClose
    private RecordedLedger ledger;

    private Loopback loopback;

    @BeforeEach
    void connect(@TempDir Path folder) throws IOException {
        ledger = new RecordedLedger(folder);
        ledger.peer.all.add(ScriptedPeer.visible("anywhere:7051", new MspId("LocalMSP"), 0));
        ledger.peer.inChannel.add(ScriptedPeer.visible("member:7051", new MspId("ChannelMSP"), 1));
        loopback = new Loopback(new DiscoveryService(
                ledger.channels, ledger.peer, ledger.peer, AccessControl.LocalRole.ADMIN, true, () -> TLS_HASH));
    }

    @AfterEach
    void close() {
        loopback.close();
    }

    @Test
    void eachQueryHasItsAnswerInOrder() {
        List<QueryResult> results = ask("admin", TLS_HASH, LOCAL, IN_CHANNEL, CONFIG);

        assertThat(results.get(0).getMembers().getPeersByOrgMap()).containsOnlyKeys("LocalMSP");
        assertThat(results.get(1).getMembers().getPeersByOrgMap()).containsOnlyKeys("ChannelMSP");
        assertThat(results.get(2).getConfigResult().getOrderersMap()).containsOnlyKeys("OrdererMSP");
        assertThat(ledger.peer.resources).containsExactly("discovery");
    }

    @Test
    void onlyAdministratorsSeeTheWholeNetwork() {
        assertThat(error(ask("member", TLS_HASH, LOCAL))).isEqualTo("access denied");
    }

    @Test
    void strangersSeeNothingOfAChannelAndNotWhetherItIsHere() {
        Query elsewhere = IN_CHANNEL.toBuilder().setChannel("other").build();

        assertThat(error(ask("stranger", TLS_HASH, IN_CHANNEL))).isEqualTo("access denied");
        assertThat(error(ask("stranger", TLS_HASH, elsewhere))).isEqualTo("access denied");
    }

    @Test
    void aQueryOfNoKnownKindIsRefused() {
        Query localOfChannel = LOCAL.toBuilder().setChannel(RecordedLedger.NAME).build();

        assertThat(error(ask("reader", TLS_HASH, localOfChannel))).isEqualTo("unknown or missing request type");
        assertThat(error(ask("admin", TLS_HASH, Query.getDefaultInstance())))
                .isEqualTo("unknown or missing request type");
    }

    @Test
    void anEndorsementPlanIsRefusedInFabricsWords() {
        ChaincodeCall.Builder shop = ChaincodeCall.newBuilder().setName("shop").addCollectionNames("prices");

        assertThat(error(ask("reader", TLS_HASH, endorsers())))
                .isEqualTo("chaincode query must have at least one chaincode interest");
        assertThat(error(ask("reader", TLS_HASH, endorsers(ChaincodeInterest.newBuilder()))))
                .isEqualTo("chaincode interest must contain at least one chaincode");
        assertThat(error(ask("reader", TLS_HASH, endorsers(interest(ChaincodeCall.newBuilder())))))
                .isEqualTo("chaincode name in interest cannot be empty");
        assertThat(error(ask("reader", TLS_HASH, endorsers(interest(shop)))))
                .startsWith(
                        "failed constructing descriptor for chaincodes:{name:\"shop\" collection_names:\"prices\"}: ");
    }

    @Test
    void anErrorRepeatsOnlyTheEndsOfALongInterest() throws IOException {
        ledger.commit(20);
        ChaincodeCall.Builder longName = ChaincodeCall.newBuilder().setName("x".repeat(250_000));
        Query filtered = IN_CHANNEL.toBuilder()
                .setPeerQuery(PeerMembershipQuery.newBuilder().setFilter(interest(longName)))
                .build();
        ChaincodeCall.Builder manyCollections = ChaincodeCall.newBuilder()
                .setName("shop")
                .addAllCollectionNames(Collections.nCopies(2000, "c".repeat(40)));

        assertThat(ask(
                        "reader",
                        TLS_HASH,
                        endorsers(interest(longName)),
                        filtered,
                        endorsers(interest(manyCollections))))
                .extracting(result -> result.getError().getContent().length())
                .allMatch(length -> length > 0 && length < 4200);
    }

    @Test
    void aPeerThatTellsClientsNoAddressIsNotOfferedAsEndorser() throws IOException {
        ledger.commit(20);
        Query filtered = IN_CHANNEL.toBuilder()
                .setPeerQuery(PeerMembershipQuery.newBuilder()
                        .setFilter(interest(ChaincodeCall.newBuilder().setName("_lifecycle"))))
                .build();

        ledger.peer.inChannel.set(0, endorser("peer0:7051"));
        assertThat(ask("reader", TLS_HASH, filtered).get(0).getMembers().getPeersByOrgMap())
                .containsOnlyKeys("Org1MSP");

        ledger.peer.inChannel.set(0, endorser(""));
        QueryResult hidden = ask("reader", TLS_HASH, filtered).get(0);
        assertThat(hidden.hasMembers()).isTrue();
        assertThat(hidden.getMembers().getPeersByOrgMap()).isEqualTo(Map.of("Org1MSP", Peers.getDefaultInstance()));
    }

    @Test
    void aPeerWithoutAnExternalEndpointIsInNoListButItsOrganisationIs() {
        for (List<VisiblePeer> peers : List.of(ledger.peer.all, ledger.peer.inChannel)) {
            peers.clear();
            peers.add(ScriptedPeer.visible("shown:7051", new MspId("MixedMSP"), 1));
            peers.add(hidden("MixedMSP"));
            peers.add(hidden("HiddenMSP"));
        }

        assertThat(ask("admin", TLS_HASH, LOCAL, IN_CHANNEL))
                .hasSize(2)
                .allSatisfy(result -> assertThat(
                                Maps.transformValues(result.getMembers().getPeersByOrgMap(), Peers::getPeersCount))
                        .isEqualTo(Map.of("MixedMSP", 1, "HiddenMSP", 0)));
    }

    private static VisiblePeer hidden(String organisation) {
        NetworkMember member = new NetworkMember(
                new PkiId(ByteString.copyFromUtf8(organisation)), "", "inside:7051", ByteString.EMPTY, 0);
        return new VisiblePeer(member, new MspId(organisation), 1, List.of(), Peer.getDefaultInstance());
    }

    /** A member of the recorded channel as a peer with this external endpoint. */
    private static VisiblePeer endorser(String endpoint) throws IOException {
        Payload payload = Payload.parseFrom(
                Envelope.parseFrom(RecordedLedger.BLOCKS.get(1).getData().getData(0))
                        .getPayload());
        ByteString identity = SignatureHeader.parseFrom(payload.getHeader().getSignatureHeader())
                .getCreator();
        return new VisiblePeer(
                new NetworkMember(new PkiId(identity), endpoint, "inside:7051", ByteString.EMPTY, 0),
                new MspId("Org1MSP"),
                1,
                List.of(Chaincode.newBuilder()
                        .setName("_lifecycle")
                        .setVersion("1")
                        .build()),
                Peer.newBuilder().setIdentity(identity).build());
    }

    private static ChaincodeInterest.Builder interest(ChaincodeCall.Builder call) {
        return ChaincodeInterest.newBuilder().addChaincodes(call);
    }

    private static Query endorsers(ChaincodeInterest.Builder... interests) {
        ChaincodeQuery.Builder query = ChaincodeQuery.newBuilder();
        List.of(interests).forEach(query::addInterests);
        return Query.newBuilder()
                .setChannel(RecordedLedger.NAME)
                .setCcQuery(query)
                .build();
    }

    @Test
    void aRequestMustNameItsCallerAndTheTlsCertificateItCameWith() {
        assertThatThrownBy(() -> ask("", TLS_HASH, LOCAL))
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessageContaining("client identity wasn't supplied");
        assertThatThrownBy(() -> ask("admin", ByteString.copyFromUtf8("another"), LOCAL))
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessageContaining("doesn't match");
    }

    /** The Java SDK 2.2 sends one query for each chaincode of the channel. */
    @Test
    void oneRequestMayAskAboutHundredsOfChaincodes() throws IOException {
        ledger.commit(20);
        ledger.peer.inChannel.set(0, endorser("peer0:7051"));
        Query one = endorsers(interest(ChaincodeCall.newBuilder().setName("a")));

        assertThat(ask("reader", TLS_HASH, Collections.nCopies(800, one).toArray(Query[]::new)))
                .hasSize(800)
                .allMatch(result -> result.getError().getContent().contains("No metadata was found for chaincode a"));
        assertThat(ledger.peer.resources).as("access checks").hasSize(1);
    }

    /** Returns the most interests that a request may have, each of two chaincodes with twenty collections. */
    private static Query denseQuery() {
        ChaincodeCall.Builder call =
                ChaincodeCall.newBuilder().setName("a").addAllCollectionNames(Collections.nCopies(20, "c"));
        return endorsers(
                Collections.nCopies(DiscoveryService.MAX_QUERIES, interest(call).addChaincodes(call))
                        .toArray(ChaincodeInterest.Builder[]::new));
    }

    @Test
    void aMemberMaySendHundredsOfInterestsWithCollections() throws IOException {
        ledger.commit(20);

        assertThat(error(ask("reader", TLS_HASH, denseQuery()))).startsWith("failed constructing descriptor");
        assertThat(ledger.peer.resources).as("access checks").hasSize(1);
    }

    @Test
    void aKeyPolicyMayNameThousandsOfOrganisations() throws IOException {
        ledger.commit(20);
        ledger.peer.inChannel.set(0, endorser("peer0:7051"));
        ChaincodeCall.Builder call = ChaincodeCall.newBuilder()
                .setName("_lifecycle")
                .addKeyPolicies(SignaturePolicy.outOf(
                        1,
                        IntStream.rangeClosed(1, 4_000)
                                .mapToObj(number -> SignaturePolicy.role("Org" + number + "MSP", MSPRoleType.MEMBER))
                                .toList()));
        Query filtered = IN_CHANNEL.toBuilder()
                .setPeerQuery(PeerMembershipQuery.newBuilder().setFilter(interest(call)))
                .build();

        assertThat(error(ask("reader", TLS_HASH, filtered))).isEmpty();
    }

    @Test
    void aDenseRequestOfAStrangerIsNotParsed() {
        assertThatThrownBy(() -> ask("stranger", TLS_HASH, denseQuery()))
                .hasMessageContaining("access denied")
                .hasMessageContaining("too many protobuf fields");
    }

    @Test
    void aResponseStopsGrowingAtTheSizeThatClientsAccept() {
        VisiblePeer member = ledger.peer.inChannel.get(0);
        Peer large = Peer.newBuilder()
                .setIdentity(ByteString.copyFrom(new byte[1 << 20]))
                .build();
        ledger.peer.inChannel.set(0, new VisiblePeer(member.member(), member.organisation(), 1, List.of(), large));

        assertThatThrownBy(() -> ask(
                        "reader", TLS_HASH, Collections.nCopies(200, IN_CHANNEL).toArray(Query[]::new)))
                .hasMessageContaining("the response would exceed 100 MiB");
    }

    @Test
    void oneRequestCannotAskForEverybodyOverAndOver() {
        Query[] many =
                Collections.nCopies(DiscoveryService.MAX_QUERIES + 1, LOCAL).toArray(Query[]::new);

        ChaincodeInterest.Builder[] interests = Collections.nCopies(
                        DiscoveryService.MAX_QUERIES, interest(ChaincodeCall.newBuilder()))
                .toArray(ChaincodeInterest.Builder[]::new);

        assertThatThrownBy(() -> ask("admin", TLS_HASH, many)).hasMessageContaining("801 queries in one request");
        assertThatThrownBy(() -> ask("admin", TLS_HASH, LOCAL, endorsers(interests)))
                .hasMessageContaining("801 queries in one request");
    }

    private static String error(List<QueryResult> results) {
        return results.get(0).getError().getContent();
    }

    private List<QueryResult> ask(String caller, ByteString tlsHash, Query... queries) {
        Request request = Request.newBuilder()
                .setAuthentication(AuthInfo.newBuilder()
                        .setClientIdentity(ByteString.copyFromUtf8(caller))
                        .setClientTlsCertHash(tlsHash))
                .addAllQueries(List.of(queries))
                .build();
        return DiscoveryGrpc.newBlockingStub(loopback.channel())
                .discover(SignedRequest.newBuilder()
                        .setPayload(request.toByteString())
                        .build())
                .getResultsList();
    }
}
