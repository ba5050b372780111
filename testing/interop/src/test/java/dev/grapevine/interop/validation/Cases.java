package dev.grapevine.interop.validation;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.Policies;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.DefinitionChanges;
import dev.grapevine.ledger.compose.TransactionDraft;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.ledger.state.Height;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.ledger.rwset.NsReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.TxReadWriteSet;
import org.hyperledger.fabric.protos.peer.ApplicationPolicy;
import org.hyperledger.fabric.protos.peer.CollectionPolicyConfig;
import org.hyperledger.fabric.protos.peer.StaticCollectionConfig;
import org.hyperledger.fabric.protos.peer.lifecycle.ChaincodeValidationInfo;
import org.hyperledger.fabric.protos.peer.lifecycle.StateData;

/** Collects the blocks of a chain, each with a description. It states no expected results, because the Go peer supplies them. */
final class Cases {

    /** Bytes that are no protobuf message. */
    static final ByteString GARBAGE = hex("ff");

    static final ByteString ORG1 = Policies.memberOf("Org1MSP").toByteString();
    static final ByteString ORG2 = Policies.memberOf("Org2MSP").toByteString();

    /** Signs the transactions. It commits only the configurations, on which later configurations build. */
    private final HandmadeChannel channel = new HandmadeChannel();

    private final List<Step> steps = new ArrayList<>();

    /** A block, and whether a snapshot follows it. */
    record Step(String description, List<ByteString> entries, boolean snapshot) {}

    /** Begins with the chaincode {@code shop}, which any member of Org1 may endorse. */
    Cases() {
        define(
                "shop",
                signedBy(ORG1),
                Policies.collections(collection("secret")).toByteString());
    }

    static ByteString hex(String digits) {
        return ByteString.fromHex(digits.replace(" ", ""));
    }

    static ByteString text(String text) {
        return ByteString.copyFromUtf8(text);
    }

    /** Returns a length-delimited protobuf field. */
    static ByteString field(int number, ByteString... parts) {
        return Fields.serialise(number, ByteString.copyFrom(List.of(parts)));
    }

    /** Wraps a serialised signature policy in an application policy. */
    static ByteString signedBy(ByteString policy) {
        return field(ApplicationPolicy.SIGNATURE_POLICY_FIELD_NUMBER, policy);
    }

    /** Returns a collection of Org2, so that the peer, which belongs to Org1, does not miss its private data. */
    static StaticCollectionConfig.Builder collection(String name) {
        return Policies.collection(name)
                .setMemberOrgsPolicy(
                        CollectionPolicyConfig.newBuilder().setSignaturePolicy(Policies.memberOf("Org2MSP")));
    }

    static ChaincodeChanges shop() {
        return ChaincodeChanges.of("shop");
    }

    Block genesis() {
        return channel.genesis();
    }

    List<Step> steps() {
        return steps;
    }

    /** Returns the version that a transaction of the next block gives to its keys. */
    Height next(int transaction) {
        return new Height(steps.size() + 1L, transaction);
    }

    /** Returns a draft that invokes the first of these chaincodes. */
    TransactionDraft draft(ChaincodeChanges... changes) {
        return draft(ChaincodeChanges.together(changes).getNsRwset(0).getNamespace(), changes);
    }

    TransactionDraft draft(String chaincode, ChaincodeChanges... changes) {
        return channel.draft(chaincode, changes);
    }

    TransactionDraft draft(SigningIdentity creator, ChaincodeChanges changes) {
        return channel.draft(
                creator, ChaincodeChanges.together(changes).getNsRwset(0).getNamespace(), changes);
    }

    /** Returns a transaction that a peer of Org1 has endorsed. */
    Envelope byOrg1(ChaincodeChanges... changes) {
        return draft(changes).endorsedBy(List.of(HandmadeChannel.PEER1));
    }

    Envelope byOrg2(ChaincodeChanges... changes) {
        return draft(changes).endorsedBy(List.of(HandmadeChannel.PEER2));
    }

    Envelope byBoth(ChaincodeChanges... changes) {
        return draft(changes).endorsedBy(List.of(HandmadeChannel.PEER1, HandmadeChannel.PEER2));
    }

    /** Returns a transaction of {@code shop} with a serialised KVRWSet. */
    Envelope withKeys(ByteString keys) {
        return withResults(NsReadWriteSet.newBuilder().setRwset(keys));
    }

    Envelope withResults(NsReadWriteSet.Builder results) {
        return channel.draft(
                        "shop",
                        TxReadWriteSet.newBuilder()
                                .addNsRwset(results.setNamespace("shop"))
                                .build())
                .endorsedBy(List.of(HandmadeChannel.PEER1));
    }

    void block(String description, Envelope... transactions) {
        entries(description, Stream.of(transactions).map(Envelope::toByteString).toList());
    }

    /** Adds a block with one transaction for each of these changes, endorsed by Org1. */
    void block(String description, ChaincodeChanges... transactions) {
        block(description, Stream.of(transactions).map(this::byOrg1).toArray(Envelope[]::new));
    }

    /** Adds a block in which Org1 and then Org2 endorses the same changes. */
    void byEach(String description, ChaincodeChanges changes) {
        block(description + ", endorsed by Org1 and by Org2", byOrg1(changes), byOrg2(changes));
    }

    void entries(String description, List<ByteString> entries) {
        steps.add(new Step(description, entries, false));
    }

    /** Asks for a snapshot after the last block. It covers metadata, expiry and collection history, which commit hashes do not. */
    void snapshot() {
        Step last = steps.remove(steps.size() - 1);
        steps.add(new Step(last.description(), last.entries(), true));
    }

    void define(String chaincode, ByteString policy, ByteString collections) {
        block("defines " + chaincode, byBoth(definition(chaincode, "vscc", policy, collections)));
    }

    /** Returns the writes of a definition whose policy and collections keep their exact bytes. */
    static ChaincodeChanges definition(String chaincode, String plugin, ByteString policy, ByteString collections) {
        ByteString validation = ChaincodeValidationInfo.newBuilder()
                .setValidationPlugin(plugin)
                .setValidationParameter(policy)
                .build()
                .toByteString();
        return ChaincodeChanges.of(DefinitionKeys.LIFECYCLE)
                .write(DefinitionKeys.metadata(chaincode).toStringUtf8(), DefinitionKeys.DEFINITION)
                .write(
                        DefinitionChanges.sequenceKey(chaincode),
                        StateData.newBuilder().setInt64(1).build().toByteString())
                .write(
                        DefinitionKeys.field(chaincode, DefinitionKeys.Field.VALIDATION_INFO)
                                .toStringUtf8(),
                        field(StateData.BYTES_FIELD_NUMBER, validation))
                .write(
                        DefinitionKeys.field(chaincode, DefinitionKeys.Field.COLLECTIONS)
                                .toStringUtf8(),
                        field(StateData.BYTES_FIELD_NUMBER, collections));
    }

    /** Adds a configuration block that changes the application group. */
    void configure(String description, Consumer<ConfigGroup.Builder> change) {
        configuration(
                description,
                current -> current.configuration(group -> {
                    ConfigGroup.Builder application = group.getGroupsOrThrow("Application").toBuilder();
                    change.accept(application);
                    return group.toBuilder()
                            .putGroups("Application", application.build())
                            .build();
                }));
    }

    void configuration(String description, Function<HandmadeChannel, Envelope> change) {
        Envelope configuration = change.apply(channel);
        channel.commit(configuration);
        block(description, configuration);
    }
}
