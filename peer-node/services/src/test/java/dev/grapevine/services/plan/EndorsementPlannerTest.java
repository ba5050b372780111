package dev.grapevine.services.plan;

import static dev.grapevine.ledger.HandmadeChannel.MAJORITY;
import static dev.grapevine.ledger.HandmadeChannel.OTHER_PEER1;
import static dev.grapevine.ledger.HandmadeChannel.PEER1;
import static dev.grapevine.ledger.HandmadeChannel.PEER2;
import static dev.grapevine.ledger.Policies.memberOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.Policies;
import dev.grapevine.ledger.definition.Definitions;
import dev.grapevine.proto.Verdict;
import dev.grapevine.services.VisiblePeer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;
import org.hyperledger.fabric.protos.discovery.EndorsementDescriptor;
import org.hyperledger.fabric.protos.discovery.Peer;
import org.hyperledger.fabric.protos.discovery.Peers;
import org.hyperledger.fabric.protos.gossip.Chaincode;
import org.hyperledger.fabric.protos.gossip.Properties;
import org.hyperledger.fabric.protos.peer.ChaincodeCall;
import org.hyperledger.fabric.protos.peer.ChaincodeInterest;
import org.hyperledger.fabric.protos.peer.CollectionPolicyConfig;
import org.junit.jupiter.api.Test;

/** Two organisations, of which both have to endorse "shop". */
class EndorsementPlannerTest {
    private final HandmadeChannel channel = new HandmadeChannel()
            .with("shop")
            .with("lax", Policies.of(memberOf("Org1MSP")), Policies.collections())
            .with(
                    "secretive",
                    MAJORITY,
                    Policies.collections(
                            Policies.collection("ofOrg1")
                                    .setMemberOrgsPolicy(members("Org1MSP"))
                                    .setEndorsementPolicy(Policies.of(memberOf("Org1MSP"))),
                            Policies.collection("ofOrg2").setMemberOrgsPolicy(members("Org2MSP")),
                            Policies.collection("laxOfOrg2")
                                    .setMemberOrgsPolicy(members("Org2MSP"))
                                    .setEndorsementPolicy(Policies.of(memberOf("Org1MSP")))));
    private final List<VisiblePeer> peers = new ArrayList<>();

    private static CollectionPolicyConfig members(String mspId) {
        return CollectionPolicyConfig.newBuilder()
                .setSignaturePolicy(memberOf(mspId))
                .build();
    }

    /** @param chaincodes each with its version, "shop 1" */
    private Peer running(SigningIdentity peer, String... chaincodes) {
        Properties.Builder properties = Properties.newBuilder();
        for (String chaincode : chaincodes) {
            String[] parts = chaincode.split(" ", 2);
            properties.addChaincodes(Chaincode.newBuilder().setName(parts[0]).setVersion(parts[1]));
        }
        Peer running = Peer.newBuilder().setIdentity(peer.serialized()).build();
        NetworkMember member = new NetworkMember(peer.pkiId(), "peer:7051", "", ByteString.EMPTY, 0);
        peers.add(new VisiblePeer(member, peer.mspId(), 1, properties.getChaincodesList(), running));
        return running;
    }

    private static ChaincodeCall.Builder call(String chaincode, String... collections) {
        return ChaincodeCall.newBuilder().setName(chaincode).addAllCollectionNames(List.of(collections));
    }

    private Verdict<EndorsementDescriptor> plan(ChaincodeCall.Builder... calls) {
        ChaincodeInterest.Builder interest = ChaincodeInterest.newBuilder();
        List.of(calls).forEach(interest::addChaincodes);
        return planner(interest.build())
                .then(planner -> planner.planWithin(SearchBudget.ofRequest()))
                .map(plan -> plan.describe(calls[0].getName()));
    }

    private Verdict<EndorsementPlanner> planner(ChaincodeInterest interest) {
        return InterestReader.read(interest, channel.config(), new Definitions(channel.store(), channel.config()))
                .map(requirements -> new EndorsementPlanner(requirements, channel.config(), peers));
    }

    /** The peers that can be asked, for each place of each layout. */
    private static Set<List<List<Peer>>> layouts(Verdict<EndorsementDescriptor> plan) {
        return plan.value().getLayoutsList().stream()
                .map(layout -> layout.getQuantitiesByGroupMap().entrySet().stream()
                        .sorted(Map.Entry.comparingByKey())
                        .map(entry -> {
                            assertThat(entry.getValue()).isEqualTo(1);
                            return plan.value()
                                    .getEndorsersByGroupsOrThrow(entry.getKey())
                                    .getPeersList();
                        })
                        .toList())
                .collect(Collectors.toSet());
    }

    @Test
    void theMajorityOfTheChannelsOrganisationsIsAsked() {
        Peer one = running(PEER1, "shop 1");
        Peer two = running(PEER2, "shop 1", "other 7");

        assertThat(plan(call("shop")).value().getChaincode()).isEqualTo("shop");
        assertThat(layouts(plan(call("shop")))).containsExactly(List.of(List.of(one), List.of(two)));
    }

    @Test
    void aPeerThatDoesNotRunTheDefinedVersionIsNotAsked() {
        Peer current = running(PEER1, "lax 1");
        running(OTHER_PEER1, "lax 2");
        running(PEER2);

        assertThat(layouts(plan(call("lax")))).containsExactly(List.of(List.of(current)));
        assertThat(plan(call("shop")).rejection().detail())
                .startsWith("required chaincodes are not installed on sufficient peers")
                .endsWith("none");
    }

    @Test
    void aPolicyThatNobodyHereSatisfiesIsRefused() {
        running(PEER1, "shop 1");
        running(OTHER_PEER1, "shop 1");

        assertThat(plan(call("shop")).rejection().detail())
                .startsWith("no peer combination can satisfy the endorsement policy")
                .endsWith("{Org1MSP=2}");
    }

    @Test
    void whatIsCalledTogetherIsRunAndEndorsedTogether() {
        running(PEER1, "lax 1");
        Peer both = running(OTHER_PEER1, "shop 1", "lax 1");
        Peer other = running(PEER2, "shop 1", "lax 1");

        assertThat(layouts(plan(call("lax"), call("shop")))).containsExactly(List.of(List.of(both), List.of(other)));
    }

    @Test
    void aCollectionIsReadByItsMembersAndEndorsedByItsOwnPolicy() {
        Peer member = running(PEER1, "secretive 1");
        Peer stranger = running(PEER2, "secretive 1");

        assertThat(layouts(plan(call("secretive", "ofOrg1")))).containsExactly(List.of(List.of(member)));
        assertThat(plan(call("secretive", "ofOrg2")).rejection().reason()).isEqualTo("not-satisfiable");
        assertThat(layouts(plan(call("secretive", "ofOrg2").setNoPrivateReads(true))))
                .containsExactly(List.of(List.of(member), List.of(stranger)));
        assertThat(plan(call("secretive", "laxOfOrg2")).isAccepted()).isFalse();
        assertThat(layouts(plan(call("secretive", "laxOfOrg2").setNoPrivateReads(true))))
                .containsExactly(List.of(List.of(member)));
    }

    @Test
    void everyOrganisationHasACollectionOfItsOwn() {
        running(PEER1, "shop 1");
        Peer own = running(PEER2, "shop 1");

        assertThat(layouts(plan(call("shop", "_implicit_org_Org2MSP")))).containsExactly(List.of(List.of(own)));
    }

    @Test
    void policiesOfKeysAreSatisfiedToo() {
        SignaturePolicyEnvelope org2 = memberOf("Org2MSP");
        Peer one = running(PEER1, "lax 1");
        Peer two = running(PEER2, "lax 1");

        assertThat(layouts(plan(call("lax").addKeyPolicies(org2))))
                .containsExactly(List.of(List.of(one), List.of(two)));
        assertThat(layouts(plan(call("lax").addKeyPolicies(org2).setDisregardNamespacePolicy(true))))
                .containsExactly(List.of(List.of(two)));
        assertThat(plan(call("lax").setDisregardNamespacePolicy(true))
                        .rejection()
                        .detail())
                .startsWith(
                        "requested to disregard chaincode lax's policy but key and collection policies are missing");
    }

    private static ChaincodeCall.Builder keyWithThreshold(int needed) {
        return call("lax")
                .addKeyPolicies(
                        SignaturePolicy.outOf(needed, memberOf("Org2MSP").getIdentitiesList()));
    }

    @Test
    void aPolicyThatAsksForNobodyIsEndorsedByAnyOnePeer() {
        assertThat(plan(keyWithThreshold(0).setDisregardNamespacePolicy(true)).isAccepted())
                .isFalse();
        Peer one = running(PEER1, "lax 1");
        running(PEER2, "lax 2");

        assertThat(layouts(plan(keyWithThreshold(0).setDisregardNamespacePolicy(true))))
                .containsExactly(List.of(List.of(one)));
        assertThat(layouts(plan(keyWithThreshold(0)))).containsExactly(List.of(List.of(one)));
    }

    @Test
    void aNegativeThresholdHasAPlanOnlyWhereValidationAcceptsIt() {
        running(PEER1, "lax 1");
        ChaincodeInterest interest = ChaincodeInterest.newBuilder()
                .addChaincodes(keyWithThreshold(-1))
                .build();
        Definitions definitions = new Definitions(channel.store(), channel.config());

        assertThat(InterestReader.read(
                                interest,
                                channel.config().under(FabricRules.V3_1_6).value(),
                                definitions)
                        .isAccepted())
                .isFalse();
        assertThat(InterestReader.read(
                                interest,
                                channel.config().under(FabricRules.V3_1_5).value(),
                                definitions)
                        .isAccepted())
                .isTrue();
    }

    @Test
    void theLifecycleIsEndorsedAsTheChannelSays() {
        running(PEER1, "_lifecycle 1");
        running(PEER2, "_lifecycle 1");

        assertThat(plan(call("_lifecycle")).value().getLayouts(0).getQuantitiesByGroupCount())
                .isEqualTo(2);
    }

    @Test
    void whatIsNotDefinedIsRefusedByName() {
        assertThat(plan(call("nowhere")).rejection().detail())
                .isEqualTo("No metadata was found for chaincode nowhere in channel handmade");
        assertThat(plan(call("shop", "none")).rejection().detail())
                .isEqualTo("collection none doesn't exist in collection config for chaincode shop");
        assertThat(plan().rejection().detail()).contains("at least one chaincode");
    }

    @Test
    void theOrderOfPeersMakesNoDifference() {
        running(PEER1, "shop 1");
        running(OTHER_PEER1, "shop 1");
        running(PEER2, "shop 1");
        EndorsementDescriptor before = plan(call("shop")).value();

        Collections.reverse(peers);

        assertThat(plan(call("shop")).value()).isEqualTo(before);
    }

    @Test
    void thosePeersAreListedThatCanEndorse() {
        Peer member = running(PEER1, "secretive 1");
        running(OTHER_PEER1);
        running(PEER2, "secretive 1");
        ChaincodeInterest interest = ChaincodeInterest.newBuilder()
                .addChaincodes(call("secretive", "ofOrg1"))
                .build();

        assertThat(VisiblePeer.byOrganisation(planner(interest).value().endorsers())
                        .getPeersByOrgMap())
                .containsOnlyKeys("Org1MSP")
                .containsValue(Peers.newBuilder().addPeers(member).build());
    }
}
