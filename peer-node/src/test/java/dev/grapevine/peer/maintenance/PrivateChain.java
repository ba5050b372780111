package dev.grapevine.peer.maintenance;

import static com.google.protobuf.ByteString.copyFromUtf8;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.Policies;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.DefinitionChanges;
import dev.grapevine.ledger.compose.TransactionDraft;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.migration.takeover.GoBlockFile;
import dev.grapevine.migration.takeover.LevelDbLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockData;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.ledger.rwset.CollectionPvtReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWrite;
import org.hyperledger.fabric.protos.peer.CollectionPolicyConfig;

/** An orderer's chain of one transaction per block, which writes unique private values. It tells which of them are purged or expired. */
final class PrivateChain {
    static final String LASTING = "lasting";
    static final String BRIEF = "brief";
    static final int BLOCKS_TO_LIVE = 2;
    private static final List<SigningIdentity> MAJORITY = List.of(HandmadeChannel.PEER1, HandmadeChannel.PEER2);

    final List<Entry> entries = new ArrayList<>();
    private final HandmadeChannel channel = new HandmadeChannel();
    private int values;

    /** A block with its private data. A deletion is a purge. */
    record Entry(Block block, String transaction, String collection, KVRWSet set) {
        Space space() {
            return new Space(copyFromUtf8("basic"), copyFromUtf8(collection));
        }

        List<String> values() {
            return set.getWritesList().stream()
                    .filter(write -> !write.getIsDelete())
                    .map(write -> write.getValue().toStringUtf8())
                    .toList();
        }
    }

    PrivateChain() {
        entries.add(new Entry(channel.genesis(), "", "", KVRWSet.getDefaultInstance()));
        var members = CollectionPolicyConfig.newBuilder()
                .setSignaturePolicy(
                        SignaturePolicy.outOf(1, List.of(SignaturePolicy.role("Org1MSP", MSPRoleType.MEMBER))));
        var collections = Policies.collections(
                Policies.collection(LASTING).setMemberOrgsPolicy(members),
                Policies.collection(BRIEF).setMemberOrgsPolicy(members).setBlockToLive(BLOCKS_TO_LIVE));
        add(
                channel.draft(
                        DefinitionChanges.LIFECYCLE,
                        DefinitionChanges.define("basic", 1, HandmadeChannel.MAJORITY.toByteString(), collections)),
                MAJORITY,
                "",
                KVRWSet.getDefaultInstance());
    }

    int height() {
        return entries.size();
    }

    Entry write(String collection, String... keys) {
        return write(MAJORITY, collection, keys);
    }

    /** The transaction lacks an endorsement. */
    Entry writeInvalid(String key) {
        return write(MAJORITY.subList(0, 1), LASTING, key);
    }

    private Entry write(List<SigningIdentity> endorsers, String collection, String... keys) {
        KVRWSet.Builder set = KVRWSet.newBuilder();
        for (String key : keys) {
            set.addWritesBuilder().setKey(key).setValue(copyFromUtf8("<secret " + values++ + ">"));
        }
        var changes = ChaincodeChanges.of("basic").writePrivate(collection, set.build());
        return add(channel.draft("basic", changes), endorsers, collection, set.build());
    }

    Entry purge(String key) {
        KVRWSet set = KVRWSet.newBuilder()
                .addWrites(KVWrite.newBuilder().setKey(key).setIsDelete(true))
                .build();
        ChaincodeChanges changes = ChaincodeChanges.of("basic").writePrivate(LASTING, set);
        changes.hashes(LASTING).getHashedWritesBuilder(0).setIsPurge(true);
        return add(channel.draft("basic", changes), MAJORITY, LASTING, set);
    }

    private Entry add(TransactionDraft draft, List<SigningIdentity> endorsers, String collection, KVRWSet set) {
        ByteString transaction = draft.endorsedBy(endorsers).toByteString();
        Block block = Block.newBuilder()
                .setHeader(BlockHeader.newBuilder()
                        .setNumber(height())
                        .setPreviousHash(
                                BlockHash.ofHeader(entries.getLast().block().getHeader()))
                        .setDataHash(Sha256.of(transaction)))
                .setData(BlockData.newBuilder().addData(transaction))
                .build();
        entries.add(new Entry(block, draft.channelHeader().getTxId(), collection, set));
        return entries.getLast();
    }

    /** The values that this chain has purged, or let expire. */
    Set<String> removed() {
        Set<String> removed = new TreeSet<>();
        Set<String> purged = new TreeSet<>();
        for (Entry entry : entries.reversed()) {
            for (KVWrite write : entry.set().getWritesList()) {
                if (write.getIsDelete()) {
                    purged.add(write.getKey());
                } else if (entry.collection().equals(BRIEF)
                        ? entry.block().getHeader().getNumber() + BLOCKS_TO_LIVE + 1 < height()
                        : purged.contains(write.getKey())) {
                    removed.add(write.getValue().toStringUtf8());
                }
            }
        }
        return removed;
    }

    /** Writes the files of a Go peer that has committed this chain, and has yet to compact anything. */
    void writeGoPeer(Path data) throws IOException {
        GoBlockFile blocks = new GoBlockFile(data, HandmadeChannel.NAME.name(), channel.genesis());
        Map<ByteString, ByteString> sets = new HashMap<>();
        for (Entry entry : entries.subList(1, height())) {
            blocks.append(entry.block(), ByteString.copyFrom(new byte[1]), ByteString.EMPTY);
            if (!entry.collection().isEmpty()) {
                sets.put(
                        copyFromUtf8(HandmadeChannel.NAME + "\0\2")
                                .concat(Height.ofBlock(entry.block().getHeader().getNumber())
                                        .toBytes())
                                .concat(copyFromUtf8("basic\0" + entry.collection())),
                        CollectionPvtReadWriteSet.newBuilder()
                                .setCollectionName(entry.collection())
                                .setRwset(entry.set().toByteString())
                                .build()
                                .toByteString());
            }
        }
        LevelDbLog.write(data.resolve("ledgersData/pvtdataStore"), sets);
    }
}
