package dev.grapevine.power;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.generate.BlockSigner;
import dev.grapevine.crypto.generate.ChannelProfile;
import dev.grapevine.crypto.generate.GenesisBlock;
import dev.grapevine.ledger.Policies;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.DefinitionChanges;
import dev.grapevine.ledger.compose.TransactionDraft;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.node.TestOrganisation;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWrite;

/**
 * A chain that a seed draws, and the means to give it to a peer. Its transactions add, overwrite and delete keys, and some have MVCC
 * conflicts. Every third block has private data, and the last block purges the first private key.
 */
final class Workload {
    static final ChannelId CHANNEL = new ChannelId("power");

    private static final int FIRST_PRIVATE_BLOCK = 3;
    private static final String CHAINCODE = "assets";
    private static final String COLLECTION = "_implicit_org_" + Host.ORGANISATION.name();

    private final Random random;
    private final int maxValueBytes;
    private final TestOrganisation organisation;
    private final BlockSigner orderer;
    private final List<Block> blocks = new ArrayList<>();
    private final Map<Integer, PrivateWriteSet> privateData = new HashMap<>();
    private final ByteString purgedValue;

    Workload(Path keys, long seed, int lastBlock, int maxValueBytes) throws IOException {
        this.maxValueBytes = maxValueBytes;
        random = new Random(seed);
        organisation = TestOrganisation.peers("Org1", 1, keys);
        TestOrganisation ordering = TestOrganisation.orderers(keys);
        orderer = new BlockSigner(ordering.identity(ordering.material().nodes().get(0)));
        purgedValue = bytes(48);
        blocks.add(GenesisBlock.of(ChannelProfile.of(
                CHANNEL, List.of(organisation.asPeers()), List.of(ordering.asOrderers("127.0.0.1:1")), Instant.now())));
        ByteString policy =
                Policies.of(Policies.memberOf(Host.ORGANISATION.name())).toByteString();
        append(List.of(draft(
                DefinitionChanges.LIFECYCLE, DefinitionChanges.define(CHAINCODE, 1, policy, Policies.collections()))));
        while (blocks.size() < lastBlock) {
            List<TransactionDraft> transactions = new ArrayList<>(List.of(publicWrite(), publicWrite()));
            if (blocks.size() % FIRST_PRIVATE_BLOCK == 0) {
                ByteString value = blocks.size() == FIRST_PRIVATE_BLOCK ? purgedValue : bytes(48);
                transactions.add(privateWrite(
                        KVWrite.newBuilder().setKey("secret" + blocks.size()).setValue(value)));
            }
            append(transactions);
        }
        append(List.of(privateWrite(
                KVWrite.newBuilder().setKey("secret" + FIRST_PRIVATE_BLOCK).setIsDelete(true))));
    }

    private ByteString bytes(int size) {
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }

    /** A key that is written only once shows a lost write for good. The read is a conflict if the shared key exists. */
    private TransactionDraft publicWrite() {
        String shared = "shared" + random.nextInt(8);
        ChaincodeChanges changes = ChaincodeChanges.of(CHAINCODE)
                .write("once" + random.nextLong(), bytes(1 + random.nextInt(maxValueBytes)));
        return draft(
                CHAINCODE,
                switch (random.nextInt(4)) {
                    case 0 -> changes.delete(shared);
                    case 1 -> changes.read(shared, null);
                    default -> changes.write(shared, bytes(20));
                });
    }

    private TransactionDraft privateWrite(KVWrite.Builder write) {
        KVRWSet set = KVRWSet.newBuilder().addWrites(write).build();
        ChaincodeChanges changes = ChaincodeChanges.of(CHAINCODE).writePrivate(COLLECTION, set);
        changes.hashes(COLLECTION).getHashedWritesBuilder(0).setIsPurge(write.getIsDelete());
        TransactionDraft draft = draft(CHAINCODE, changes);
        Space collection = new Space(ByteString.copyFromUtf8(CHAINCODE), ByteString.copyFromUtf8(COLLECTION));
        privateData.put(
                blocks.size(),
                new PrivateWriteSet(
                        draft.channelHeader().getTxIdBytes(),
                        collection,
                        set.toByteString(),
                        blocks.size() - 1,
                        Optional.empty()));
        return draft;
    }

    private TransactionDraft draft(String chaincode, ChaincodeChanges changes) {
        return new TransactionDraft(
                CHANNEL,
                chaincode,
                organisation.identity(organisation.material().users().get(0)),
                bytes(24),
                ChaincodeChanges.together(changes));
    }

    private void append(List<TransactionDraft> transactions) {
        List<ByteString> envelopes = transactions.stream()
                .map(draft -> draft.endorsedBy(List.of(organisation.identity(
                                organisation.material().nodes().get(0))))
                        .toByteString())
                .toList();
        blocks.add(orderer.make(
                blocks.size(), BlockHash.ofHeader(blocks.get(blocks.size() - 1).getHeader()), envelopes, 0));
    }

    Host.Setup setup() {
        return new Host.Setup(organisation.node(0).msp(), Map.of());
    }

    int purgingBlock() {
        return blocks.size() - 1;
    }

    ByteString purgedValue() {
        return purgedValue;
    }

    void join(Host host) throws IOException {
        if (!host.peer().channels().contains(CHANNEL)) {
            assertThat(host.peer().join(blocks.get(0)).join().value()).isEqualTo(CHANNEL);
        }
    }

    /** Joins the channel, and commits the blocks below a height with their private data. */
    void fill(Host host, int height) throws IOException {
        join(host);
        for (int number = 1; number < height; number++) {
            endorse(host, number);
            commit(host, number, number);
        }
    }

    boolean hasPrivateData(int block) {
        return privateData.containsKey(block);
    }

    /** Stores a block's private data in the transient store. */
    void endorse(Host host, int block) throws IOException {
        if (hasPrivateData(block)) {
            CompletableFuture<Boolean> stored = new CompletableFuture<>();
            host.ledger(CHANNEL)
                    .privateData()
                    .orElseThrow()
                    .keepEndorsed(
                            privateData.get(block),
                            (verdict, failure) -> stored.complete(verdict != null && verdict.isAccepted()));
            assertThat(stored.join())
                    .as("whether the private data of block %d is stored", block)
                    .isTrue();
        }
    }

    /** Sends the blocks up to {@code ahead}, and waits until the peer reports that block {@code number} is committed. */
    void commit(Host host, int number, int ahead) throws IOException {
        long height = host.ledger(CHANNEL).height();
        assertThat(height)
                .as("the height after block %d was acknowledged", number - 1)
                .isGreaterThanOrEqualTo(number);
        for (int next = (int) height; next <= ahead; next++) {
            // The peer refuses a block that it has already.
            var unused = host.peer()
                    .addBlock(CHANNEL, next, blocks.get(next).toByteString())
                    .join();
        }
        eventually(
                () -> assertThat(host.ledger(CHANNEL).height()).as("the height").isGreaterThan(number));
    }
}
