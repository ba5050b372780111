package dev.grapevine.cli.reads;

import static dev.grapevine.chaincode.script.Invocation.PUBLIC;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.grapevine.cli.reads.Outcome.Refusal;
import dev.grapevine.ledger.Policies;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.CollectionPolicyConfig;
import org.hyperledger.fabric.protos.peer.MetaDataKeys;
import org.hyperledger.fabric.protos.peer.SignedProposal;
import org.hyperledger.fabric.protos.peer.StateMetadata;
import org.hyperledger.fabric.protos.peer.StaticCollectionConfig;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.hyperledger.fabric.protos.peer.WriteBatchState;
import org.hyperledger.fabric.protos.peer.WriteRecord;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.ChaincodeSource;

/**
 * Makes the transactions of one seed. The healthy peer endorses all of them, and nothing is pushed. So the subject has a private write set
 * only if it endorses the transaction too, or pulls the write set later.
 */
final class Workload {
    /** Every round changes this key, both in the public state and in {@link #SECRET}, and never deletes it. */
    static final String KEY = "k0";

    /** The keys that come and go sort before this one. */
    static final String END = "l";

    /** More keys begin with this than one response to a chaincode holds. */
    static final String MANY = "m";

    static final String SELECTOR = "{\"selector\":{\"n\":{\"$gt\":0}}}";
    static final String SECRET = "secret";

    /** A collection whose values expire. */
    static final String BRIEF = "brief";

    /** A collection to which Org1 is not entitled. */
    static final String FOREIGN = "foreign";

    /** The blocks before this one have the configuration, the approval and the definition. */
    static final long FIRST_BLOCK = 3;

    static final int ROUND_BLOCKS = 2;

    private static final int BLOCKS_TO_LIVE = 2;
    private static final int DENSE_WRITES = 2000;
    private static final int BATCH = 100;
    private static final int KEYS = 4;

    private final Chain chain;
    private final Random random;
    private final Supplier<Node> healthy;
    private int values;

    Workload(Chain chain, Random random, Supplier<Node> healthy) {
        this.chain = chain;
        this.random = random;
        this.healthy = healthy;
    }

    static ApproveChaincodeDefinitionForMyOrgArgs.Builder definition(long sequence) {
        return ApproveChaincodeDefinitionForMyOrgArgs.newBuilder()
                .setName(RelayChaincode.NAME)
                .setVersion("1.0")
                .setSequence(sequence)
                .setEndorsementPlugin("escc")
                .setValidationPlugin("vscc")
                .setValidationParameter(
                        Policies.of(Policies.memberOf("Org1MSP")).toByteString())
                .setCollections(Policies.collections(
                        collection(SECRET, "Org1MSP"),
                        collection(BRIEF, "Org1MSP").setBlockToLive(BLOCKS_TO_LIVE),
                        collection(FOREIGN, "Org2MSP")));
    }

    private static StaticCollectionConfig.Builder collection(String name, String member) {
        return Policies.collection(name)
                .setMemberOrgsPolicy(CollectionPolicyConfig.newBuilder().setSignaturePolicy(Policies.memberOf(member)));
    }

    /** Approves and commits the chaincode's definition, in two blocks. */
    void deploy(Node subject) throws Refusal {
        ChaincodeSource.Builder source = ChaincodeSource.newBuilder();
        source.getLocalPackageBuilder().setPackageId(subject.testbed.chaincode.packageId());
        lifecycle("ApproveChaincodeDefinitionForMyOrg", definition(1).setSource(source), subject);
        lifecycle("CommitChaincodeDefinition", definition(1), subject);
    }

    private void lifecycle(String function, Message.Builder argument, Node subject) throws Refusal {
        SignedProposal proposal = subject.proposal(
                "_lifecycle", List.of(Texts.bytes(function), argument.build().toByteString()));
        subject.endorse(proposal);
        chain.add(proposal, healthy.get().endorse(proposal));
        commit();
        chain.feed(subject);
    }

    /**
     * Commits two blocks at the healthy peer.
     *
     * @param informed the peers that also get the private data of the valid transactions
     * @param isDense whether the first transaction has 2,000 short writes
     */
    void round(List<Node> informed, boolean isDense) throws Refusal {
        long first = chain.height();
        if (isDense) {
            valid(List.of(), numbered("z", DENSE_WRITES));
        }
        if (values == 0) {
            valid(List.of(), numbered(MANY, 110));
        }
        for (int count = 1 + random.nextInt(3); count > 0; count--) {
            valid(informed, List.of(change(PUBLIC), change(SECRET), change(BRIEF)));
        }
        valid(informed, List.of(put(PUBLIC, KEY), put(SECRET, KEY), put(BRIEF, KEY)));
        // The subject never gets these two write sets, and they do not count as missing.
        valid(List.of(), List.of(put(FOREIGN, KEY)));
        conflict();
        commit();
        valid(informed, List.of(put(PUBLIC, KEY), policy(KEY), put(SECRET, "k" + KEYS)));
        commit();
        chain.endRound(first);
    }

    /** Commits write sets that only the healthy peer gets. After the next round, one is purged and the other has expired. */
    void obsoleteWrites(List<Node> informed) throws Refusal {
        valid(List.of(), List.of(put(SECRET, "gone"), put(BRIEF, "gone")));
        commit();
        valid(informed, List.of(record(WriteRecord.Type.PURGE_PRIVATE_DATA, SECRET, "gone")));
        commit();
    }

    private void commit() {
        chain.cutBlock();
        chain.feed(healthy.get());
    }

    private void valid(List<Node> informed, List<WriteRecord.Builder> writes) throws Refusal {
        SignedProposal proposal = healthy.get()
                .proposal(
                        RelayChaincode.NAME,
                        Lists.partition(writes, BATCH).stream()
                                .map(Workload::batch)
                                .toList());
        for (Node node : informed) {
            node.endorse(proposal);
        }
        long count = writes.stream()
                .filter(write -> write.getCollection().isEmpty() && !write.hasMetadata())
                .count();
        chain.add(proposal, healthy.get().endorse(proposal), TxValidationCode.VALID, Math.toIntExact(count));
    }

    /** Reads the key that an earlier transaction of its block writes. */
    private void conflict() throws Refusal {
        List<ByteString> requests = List.of(Texts.bytes(KEY), batch(List.of(put(PUBLIC, KEY), put(SECRET, KEY))));
        SignedProposal proposal = healthy.get().proposal(RelayChaincode.NAME, requests);
        chain.add(proposal, healthy.get().endorse(proposal), TxValidationCode.MVCC_READ_CONFLICT, 1);
    }

    private static ByteString batch(List<WriteRecord.Builder> writes) {
        WriteBatchState.Builder batch = WriteBatchState.newBuilder();
        writes.forEach(batch::addRec);
        return RelayChaincode.request(ChaincodeMessage.Type.WRITE_BATCH_STATE, batch);
    }

    private static List<WriteRecord.Builder> numbered(String prefix, int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> record(WriteRecord.Type.PUT_STATE, PUBLIC, prefix + number)
                        .setValue(Texts.bytes("1")))
                .toList();
    }

    private WriteRecord.Builder change(String collection) {
        String key = "k" + (1 + random.nextInt(KEYS));
        return switch (random.nextInt(5)) {
            case 0 -> record(WriteRecord.Type.DEL_STATE, collection, key);
            case 1 ->
                collection.isEmpty()
                        ? put(collection, key)
                        : record(WriteRecord.Type.PURGE_PRIVATE_DATA, collection, key);
            default -> put(collection, key);
        };
    }

    /** The value has the form in which CouchDB returns it, so that no read depends on a peer's state cache. */
    private WriteRecord.Builder put(String collection, String key) {
        return record(WriteRecord.Type.PUT_STATE, collection, key).setValue(Texts.bytes("{\"n\":" + ++values + "}"));
    }

    private static WriteRecord.Builder policy(String key) {
        return record(WriteRecord.Type.PUT_STATE_METADATA, PUBLIC, key)
                .setMetadata(StateMetadata.newBuilder()
                        .setMetakey(MetaDataKeys.VALIDATION_PARAMETER.name())
                        .setValue(Policies.keyPolicy(Policies.memberOf("Org1MSP"))));
    }

    private static WriteRecord.Builder record(WriteRecord.Type type, String collection, String key) {
        return WriteRecord.newBuilder().setType(type).setCollection(collection).setKey(key);
    }
}
