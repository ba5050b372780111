package dev.grapevine.services.gateway;

import static dev.grapevine.ledger.HandmadeChannel.ORG1;
import static dev.grapevine.ledger.HandmadeChannel.OTHER_PEER1;
import static dev.grapevine.ledger.HandmadeChannel.PEER1;
import static dev.grapevine.ledger.HandmadeChannel.PEER2;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.definition.ChaincodeListing;
import dev.grapevine.chaincode.definition.InvokableChaincode;
import dev.grapevine.chaincode.definition.LocalPackages;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.definition.StoredDefinition;
import dev.grapevine.chaincode.endorse.InvokableChaincodes;
import dev.grapevine.chaincode.install.ChaincodePackage;
import dev.grapevine.chaincode.install.InstalledPackages;
import dev.grapevine.chaincode.proposal.JoinedChannels;
import dev.grapevine.crypto.generate.Revocation;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.Policies;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.DefinitionChanges;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.ledger.simulator.LedgerMoment;
import dev.grapevine.proto.Verdict;
import dev.grapevine.services.VisiblePeer;
import dev.grapevine.services.plan.EndorsementPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.ConfigPolicy;
import org.hyperledger.fabric.protos.common.ConfigValue;
import org.hyperledger.fabric.protos.common.ImplicitMetaPolicy;
import org.hyperledger.fabric.protos.discovery.Peer;
import org.hyperledger.fabric.protos.gossip.Chaincode;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.msp.FabricMSPConfig;
import org.hyperledger.fabric.protos.msp.MSPConfig;
import org.hyperledger.fabric.protos.peer.ApplicationPolicy;
import org.hyperledger.fabric.protos.peer.ChaincodeCall;
import org.hyperledger.fabric.protos.peer.ChaincodeInterest;
import org.hyperledger.fabric.protos.peer.CollectionPolicyConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The caches of plans and of invokable chaincodes give the uncached results after every change. {@code -Dseeds=N} tries more seeds. */
class CachedDefinitionsTest implements InstalledPackages {
    private static final String OWN = "Org1MSP";
    private static final String CHAINCODE = "shop";
    private static final List<PackageId> PACKAGES = List.of(new PackageId("shop:01"), new PackageId("shop:02"));
    private static final List<SigningIdentity> PEERS = List.of(PEER1, OTHER_PEER1, PEER2);
    private static final List<ChaincodeInterest> INTERESTS = List.of(
            interest(ChaincodeCall.newBuilder()),
            interest(ChaincodeCall.newBuilder().addCollectionNames("secrets")));

    private static final List<Change> REOPENINGS = List.of(Change.ROLLBACK, Change.JOIN);
    private static final List<Change> OTHER_CHANGES = List.copyOf(EnumSet.complementOf(EnumSet.copyOf(REOPENINGS)));

    private final List<PackageId> installed = new ArrayList<>(PACKAGES);
    private final InvokableChaincodes invokable =
            new InvokableChaincodes(OWN, JoinedChannels.of(List.of()), this, false);

    /** The sequence that each live peer announces. */
    private final Map<SigningIdentity, Long> announced = new HashMap<>();

    /** A simulation finds its chaincode under the revision of its moment. */
    private final Map<Object, List<Object>> byRevision = new HashMap<>();

    private int planned;
    private final PlanCache plans = new PlanCache((served, peers, interest) -> {
        planned++;
        return GatewayPorts.Planner.BY_POLICIES.plan(served, peers, interest);
    });

    private Random random = new Random(0);
    private ChangingChannel channel;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        channel = new ChangingChannel(folder);
    }

    @AfterEach
    void close() {
        channel.close();
    }

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("seeds", 3));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noChangeLeavesAStaleEntry(long seed) throws IOException {
        random = new Random(seed);
        deploy();
        for (int step = 0; step < 100; step++) {
            // A reopening is slow, and hides what the other changes have left behind.
            Change change = step % 25 == 24 ? any(REOPENINGS) : any(OTHER_CHANGES);
            apply(change);
            compare("seed %d, step %d, %s".formatted(seed, step, change));
        }
    }

    @Test
    void anOrdinaryBlockKeepsTheEntries() throws IOException {
        deploy();
        assertThat(plans.plan(channel.served(), peers(), INTERESTS.get(0)).isAccepted())
                .isTrue();
        List<InvokableChaincode> before = invokable.in(channel.served());

        apply(Change.ORDINARY_BLOCK);
        plans.plan(channel.served(), peers(), INTERESTS.get(0));

        assertThat(planned).isEqualTo(1);
        assertThat(invokable.in(channel.served())).hasSize(1).isSameAs(before);
    }

    private enum Change {
        ORDINARY_BLOCK,
        DEFINITION,
        APPROVAL,
        INSTALLATION,
        CRL,
        CHANNEL_POLICY,
        PEER_LEAVES,
        PEER_ANNOUNCES,
        ALL_ANNOUNCE,
        ROLLBACK,
        JOIN
    }

    private void apply(Change change) throws IOException {
        switch (change) {
            case ORDINARY_BLOCK ->
                channel.commit(CHAINCODE, ChaincodeChanges.of(CHAINCODE).write("key", "value"));
            case DEFINITION -> define();
            case APPROVAL -> approve();
            case INSTALLATION -> {
                PackageId id = any(PACKAGES);
                if (!installed.remove(id)) {
                    installed.add(id);
                }
            }
            case CRL -> channel.configure(CachedDefinitionsTest::toggleRevocation);
            case CHANNEL_POLICY -> channel.configure(CachedDefinitionsTest::toggleEndorsementPolicy);
            case PEER_LEAVES -> announced.remove(any(PEERS));
            case PEER_ANNOUNCES -> announced.put(any(PEERS), sequence() + random.nextInt(2));
            case ALL_ANNOUNCE -> PEERS.forEach(peer -> announced.put(peer, sequence()));
            case ROLLBACK -> {
                int height = channel.height();
                channel.rollBack(Math.max(1, height - random.nextInt(3)));
                // Other blocks bring the ledger to its old height before anybody looks.
                while (channel.height() < height) {
                    define();
                }
            }
            case JOIN -> {
                channel.joinAgain();
                deploy();
            }
        }
    }

    private void compare(String when) {
        for (ChaincodeInterest interest : INTERESTS) {
            List<VisiblePeer> peers = peers();
            assertThat(describe(plans.plan(channel.served(), peers, interest)))
                    .as(when)
                    .isEqualTo(describe(GatewayPorts.Planner.BY_POLICIES.plan(channel.served(), peers, interest)));
        }
        try (LedgerMoment moment = channel.served().moment()) {
            LocalPackages local = new LocalPackages(OWN, ids(), false);
            assertThat(invokable.in(channel.served()))
                    .as(when)
                    .isEqualTo(ChaincodeListing.of(moment, local).invokable());
            assertThat(invokable.listing(channel.served()).uninstalled())
                    .as(when)
                    .isEqualTo(ChaincodeListing.of(moment, local).uninstalled());
            List<Object> stored = List.of(
                    StoredDefinition.of(CHAINCODE, moment),
                    ChaincodeListing.of(moment, new LocalPackages(OWN, PACKAGES, false))
                            .invokable());
            assertThat(byRevision.computeIfAbsent(moment.revision(), first -> stored))
                    .as(when)
                    .isEqualTo(stored);
        }
    }

    private static Object describe(Verdict<EndorsementPlan> plan) {
        if (!plan.isAccepted()) {
            return plan.rejection();
        }
        Map<String, Object> groups = new TreeMap<>();
        plan.value()
                .groups()
                .forEach((name, peers) ->
                        groups.put(name, peers.stream().map(VisiblePeer::pkiId).toList()));
        return List.of(groups, plan.value().layouts());
    }

    private void deploy() throws IOException {
        define();
        approve();
        apply(Change.ALL_ANNOUNCE);
    }

    private Optional<StoredDefinition> definition() {
        try (LedgerMoment moment = channel.served().moment()) {
            return StoredDefinition.of(CHAINCODE, moment);
        }
    }

    private long sequence() {
        return definition().map(StoredDefinition::sequence).orElse(0L);
    }

    /** A definition may keep its sequence here, so that the peers' announcements do not give the change away. */
    private void define() {
        List<String> organisations = List.of(OWN, "Org2MSP");
        ApplicationPolicy policy =
                random.nextBoolean() ? HandmadeChannel.MAJORITY : Policies.of(Policies.memberOf(any(organisations)));
        var secrets = Policies.collection("secrets")
                .setMemberOrgsPolicy(
                        CollectionPolicyConfig.newBuilder().setSignaturePolicy(Policies.memberOf(any(organisations))));
        long sequence = Math.max(1, sequence() + (random.nextInt(4) == 0 ? 1 : 0));
        channel.commit(
                DefinitionKeys.LIFECYCLE,
                DefinitionChanges.define(CHAINCODE, sequence, policy.toByteString(), Policies.collections(secrets)));
    }

    /** An approval writes no public key. */
    private void approve() {
        StoredDefinition definition = definition().orElseThrow();
        String approval = DefinitionKeys.approval(CHAINCODE, definition.sequence());
        Map<ByteString, ByteString> values = new TreeMap<>(ByteString.unsignedLexicographicalComparator());
        definition.fields().forEach((field, value) -> values.put(DefinitionKeys.field(approval, field), value));
        values.put(DefinitionKeys.metadata(approval), DefinitionKeys.PARAMETERS);
        values.put(DefinitionKeys.packageMetadata(approval), DefinitionKeys.LOCAL_PACKAGE);
        values.put(
                DefinitionKeys.packageId(approval),
                StoredDefinition.stored(any(PACKAGES).text()));
        KVRWSet.Builder writes = KVRWSet.newBuilder();
        values.forEach(
                (key, value) -> writes.addWritesBuilder().setKeyBytes(key).setValue(value));
        channel.commit(
                DefinitionKeys.LIFECYCLE,
                ChaincodeChanges.of(DefinitionKeys.LIFECYCLE)
                        .writePrivate(DefinitionKeys.IMPLICIT + OWN, writes.build()));
    }

    private static void toggleRevocation(ConfigGroup.Builder application) {
        ConfigGroup organisation = application.getGroupsOrThrow("One");
        ConfigValue value = organisation.getValuesOrThrow("MSP");
        FabricMSPConfig.Builder msp = ORG1.mspConfig(ORG1.customaryMspId()).toBuilder();
        if (value.getValue().equals(wrapped(msp))) {
            msp.addRevocationList(Revocation.list(
                    ORG1.authority(), List.of(ORG1.nodes().get(1).identity())));
        }
        application.putGroups(
                "One",
                organisation.toBuilder()
                        .putValues(
                                "MSP", value.toBuilder().setValue(wrapped(msp)).build())
                        .build());
    }

    private static ByteString wrapped(FabricMSPConfig.Builder msp) {
        return MSPConfig.newBuilder()
                .setConfig(msp.build().toByteString())
                .build()
                .toByteString();
    }

    private static void toggleEndorsementPolicy(ConfigGroup.Builder application) {
        ConfigPolicy.Builder policy = application.getPoliciesOrThrow("Endorsement").toBuilder();
        ByteString any = endorsementOf(ImplicitMetaPolicy.Rule.ANY);
        policy.getPolicyBuilder()
                .setValue(policy.getPolicy().getValue().equals(any) ? endorsementOf(ImplicitMetaPolicy.Rule.ALL) : any);
        application.putPolicies("Endorsement", policy.build());
    }

    private static ByteString endorsementOf(ImplicitMetaPolicy.Rule rule) {
        return ImplicitMetaPolicy.newBuilder()
                .setSubPolicy("Endorsement")
                .setRule(rule)
                .build()
                .toByteString();
    }

    /** The order and the heights change with every call. */
    private List<VisiblePeer> peers() {
        List<VisiblePeer> peers = new ArrayList<>();
        for (SigningIdentity peer : PEERS) {
            if (announced.containsKey(peer)) {
                peers.add(new VisiblePeer(
                        new NetworkMember(peer.pkiId(), "peer:7051", "", ByteString.EMPTY, 0),
                        peer.mspId(),
                        random.nextInt(100),
                        List.of(Chaincode.newBuilder()
                                .setName(CHAINCODE)
                                .setVersion(String.valueOf(announced.get(peer)))
                                .build()),
                        Peer.newBuilder().setIdentity(peer.serialized()).build()));
            }
        }
        Collections.shuffle(peers, random);
        return peers;
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static ChaincodeInterest interest(ChaincodeCall.Builder call) {
        return ChaincodeInterest.newBuilder()
                .addChaincodes(call.setName(CHAINCODE))
                .build();
    }

    @Override
    public List<PackageId> ids() {
        return List.copyOf(installed);
    }

    @Override
    public Optional<ByteString> file(PackageId id) {
        return Optional.empty();
    }

    @Override
    public void add(ChaincodePackage added) {
        throw new UnsupportedOperationException();
    }
}
