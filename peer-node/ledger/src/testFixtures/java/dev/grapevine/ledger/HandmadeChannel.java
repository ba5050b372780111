package dev.grapevine.ledger;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.grapevine.base.Sha256;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.generate.ChannelProfile;
import dev.grapevine.crypto.generate.ConfigChange;
import dev.grapevine.crypto.generate.GenesisBlock;
import dev.grapevine.crypto.generate.MemberMaterial;
import dev.grapevine.crypto.generate.OrganisationMaterial;
import dev.grapevine.crypto.generate.OrganisationSpec;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.crypto.idemix.IdemixClient;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.msp.MspVersion;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.DefinitionChanges;
import dev.grapevine.ledger.compose.TransactionDraft;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.statedb.RocksStateStore;
import dev.grapevine.ledger.store.MemoryStateStore;
import dev.grapevine.ledger.store.StateStore;
import dev.grapevine.ledger.store.ValidatedBlock;
import dev.grapevine.proto.ChannelId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockData;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.hyperledger.fabric.protos.common.Capabilities;
import org.hyperledger.fabric.protos.common.Capability;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.ConfigValue;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.ledger.rwset.TxReadWriteSet;
import org.hyperledger.fabric.protos.peer.ApplicationPolicy;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.jspecify.annotations.Nullable;

/** A channel of two organisations whose blocks a test composes: the ledger validates them one after the other. */
public final class HandmadeChannel {
    public static final ChannelId NAME = new ChannelId("handmade");

    private static final SignatureProvider PROVIDER = SignatureProvider.bouncyCastle();
    private static final Instant NOW = Instant.parse("2026-11-21T00:00:00Z");
    private static final Random RANDOM = new Random(1);

    public static final OrganisationMaterial ORG1 = generate(OrganisationSpec.peers("Org1", "org1.example", 2));
    private static final OrganisationMaterial ORG2 = generate(OrganisationSpec.peers("Org2", "org2.example", 1));
    private static final OrganisationMaterial ORDERERS =
            generate(OrganisationSpec.orderers("Orderer", "orderer.example", 1));

    public static final SigningIdentity PEER1 = identity(ORG1, ORG1.nodes().get(0));
    public static final SigningIdentity OTHER_PEER1 =
            identity(ORG1, ORG1.nodes().get(1));
    public static final SigningIdentity PEER2 = identity(ORG2, ORG2.nodes().get(0));
    public static final SigningIdentity ADMIN1 = identity(ORG1, ORG1.admin());
    public static final SigningIdentity ADMIN2 = identity(ORG2, ORG2.admin());
    public static final SigningIdentity CLIENT = identity(ORG1, ORG1.users().get(0));
    public static final SigningIdentity ORDERER =
            identity(ORDERERS, ORDERERS.nodes().get(0));

    /** The policy of the chaincodes here unless a test says otherwise: a majority of the organisations. */
    public static final ApplicationPolicy MAJORITY = ApplicationPolicy.newBuilder()
            .setChannelConfigPolicyReference("/Channel/Application/Endorsement")
            .build();

    private final Block genesis;
    private final StateStore store;
    private final BlockValidator validator;
    private int nonce;

    public HandmadeChannel() {
        this(new MemoryStateStore(), StateDatabase.LEVELDB);
    }

    public HandmadeChannel(StateStore store, StateDatabase database) {
        this.genesis = genesisOf(NAME);
        this.store = store;
        this.validator = new BlockValidator(
                store,
                database,
                new ChannelRules(ChannelConfig.ofBlock(genesis, PROVIDER).value()));
        if (store.savepoint().height() == 0) {
            validator.commit(validator.rules().examine(genesis));
        }
    }

    /** The genesis block of a channel of the two organisations. */
    public static Block genesisOf(ChannelId name) {
        return GenesisBlock.of(ChannelProfile.of(
                name,
                List.of(
                        ChannelProfile.Organisation.ofPeers("One", ORG1.mspConfig(ORG1.customaryMspId())),
                        ChannelProfile.Organisation.ofPeers("Two", ORG2.mspConfig(ORG2.customaryMspId()))),
                List.of(ChannelProfile.Organisation.ofOrderers(
                        "Orderers", ORDERERS.mspConfig(ORDERERS.customaryMspId()), "orderer:7050")),
                NOW));
    }

    private static OrganisationMaterial generate(OrganisationSpec spec) {
        return OrganisationMaterial.generate(spec, Validity.startingNow(NOW), RANDOM);
    }

    private static SigningIdentity identity(OrganisationMaterial organisation, MemberMaterial member) {
        Msp msp = Msp.of(organisation.mspConfig(organisation.customaryMspId()), MspVersion.V1_4_3, PROVIDER)
                .value();
        return member.identity().signingIdentity(msp, PROVIDER).value();
    }

    /** Defines a chaincode, in a block of its own. */
    public HandmadeChannel with(String chaincode, ApplicationPolicy policy, CollectionConfigPackage collections) {
        return with(chaincode, policy.toByteString(), collections);
    }

    HandmadeChannel with(String chaincode, ByteString policy, CollectionConfigPackage collections) {
        ValidatedBlock block =
                commit(draft(DefinitionChanges.LIFECYCLE, DefinitionChanges.define(chaincode, 1, policy, collections))
                        .endorsedBy(List.of(PEER1, PEER2)));
        if (block.codes().byteAt(0) != 0) {
            throw new AssertionError("the definition of " + chaincode + " got code "
                    + block.codes().byteAt(0));
        }
        return this;
    }

    /** Defines a chaincode without collections that a majority has to endorse. */
    public HandmadeChannel with(String chaincode) {
        return with(chaincode, MAJORITY, CollectionConfigPackage.getDefaultInstance());
    }

    /** A transaction of the client that invokes a chaincode, with a nonce of its own. */
    public TransactionDraft draft(String chaincode, ChaincodeChanges... changes) {
        return draft(chaincode, ChaincodeChanges.together(changes));
    }

    public TransactionDraft draft(String chaincode, TxReadWriteSet results) {
        return draft(CLIENT, chaincode, results);
    }

    public TransactionDraft draft(SigningIdentity creator, String chaincode, ChaincodeChanges changes) {
        return draft(creator, chaincode, ChaincodeChanges.together(changes));
    }

    private TransactionDraft draft(SigningIdentity creator, String chaincode, TxReadWriteSet results) {
        ByteString unique = Sha256.of(ByteString.copyFromUtf8("nonce " + nonce++));
        return new TransactionDraft(NAME, chaincode, creator, unique, results);
    }

    /** A transaction that both organisations have endorsed. */
    public Envelope endorsed(String chaincode, ChaincodeChanges... changes) {
        return draft(chaincode, changes).endorsedBy(List.of(PEER1, PEER2));
    }

    /** The transaction of an orderer that changes the channel's configuration with everybody's consent. */
    public Envelope configuration(UnaryOperator<ConfigGroup> change) {
        ChannelConfig current = config();
        return ConfigChange.between(current, change.apply(current.message().getChannelGroup()))
                .transaction(ORDERER, List.of(ADMIN1, ADMIN2, identity(ORDERERS, ORDERERS.admin())));
    }

    /** A configuration in which the application section requires only this capability. */
    public Envelope applicationCapability(String name) {
        Capabilities required = Capabilities.newBuilder()
                .putCapabilities(name, Capability.getDefaultInstance())
                .build();
        return inApplication(application -> application.putValues("Capabilities", value(required)));
    }

    /** A configuration that adds the organisation of {@link IdemixClient}. */
    public Envelope idemixOrganisation() {
        return inApplication(application -> application.putGroups("Anonymous", IdemixClient.organisation()));
    }

    /** A configuration with these signatures that changes only the Idemix organisation. */
    public Envelope idemixChange(List<SigningIdentity> signers) {
        ConfigGroup root = config().message().getChannelGroup();
        ConfigGroup.Builder application = root.getGroupsOrThrow("Application").toBuilder();
        application.putGroups(
                "Anonymous",
                application.getGroupsOrThrow("Anonymous").toBuilder()
                        .removePolicies("Writers")
                        .build());
        return ConfigChange.between(
                        config(),
                        root.toBuilder()
                                .putGroups("Application", application.build())
                                .build())
                .transaction(ORDERER, signers);
    }

    private Envelope inApplication(UnaryOperator<ConfigGroup.Builder> change) {
        return configuration(group -> group.toBuilder()
                .putGroups(
                        "Application",
                        change.apply(group.getGroupsOrThrow("Application").toBuilder())
                                .build())
                .build());
    }

    private static ConfigValue value(Message content) {
        return ConfigValue.newBuilder()
                .setValue(content.toByteString())
                .setModPolicy("Admins")
                .build();
    }

    /** A transaction of an Idemix client that both X.509 organisations have endorsed. */
    public Envelope byIdemixClient(String chaincode, ChaincodeChanges changes) {
        return draft(IdemixClient.named("member"), chaincode, changes).endorsedBy(List.of(PEER1, PEER2));
    }

    /** Validates the next block. */
    public ValidatedBlock commit(Envelope... transactions) {
        BlockData.Builder data = BlockData.newBuilder();
        List.of(transactions).forEach(transaction -> data.addData(transaction.toByteString()));
        Block block = Block.newBuilder()
                .setHeader(BlockHeader.newBuilder()
                        .setNumber(height())
                        .setPreviousHash(lastHash())
                        .setDataHash(Sha256.of(ByteString.copyFrom(data.getDataList()))))
                .setData(data)
                .build();
        return validator.commit(validator.rules().examine(block));
    }

    /** Only a store that keeps its blocks has a hash chain. */
    private ByteString lastHash() {
        return store instanceof RocksStateStore ledger
                ? ledger.chain().headerHash(height() - 1).orElse(ByteString.EMPTY)
                : ByteString.EMPTY;
    }

    /** Validates the next block; gives the codes of its transactions. */
    public List<TxValidationCode> codes(Envelope... transactions) {
        List<TxValidationCode> codes = new ArrayList<>();
        commit(transactions).codes().forEach(code -> codes.add(TxValidationCode.forNumber(Byte.toUnsignedInt(code))));
        return codes;
    }

    /** Number of the next block. */
    public long height() {
        return store.savepoint().height();
    }

    /** The entry of a public key in the state. */
    public @Nullable StateEntry entry(String chaincode, String key) {
        return store.get(Space.ofPublic(chaincode), ByteString.copyFromUtf8(key));
    }

    /** The entry of a collection's key in the state. */
    public @Nullable StateEntry entry(String chaincode, String collection, String key) {
        return store.get(
                new Space(ByteString.copyFromUtf8(chaincode), ByteString.copyFromUtf8(collection)),
                Sha256.of(ByteString.copyFromUtf8(key)));
    }

    /** The configuration in force. */
    public ChannelConfig config() {
        return validator.rules().config();
    }

    public Block genesis() {
        return genesis;
    }

    public StateStore store() {
        return store;
    }
}
