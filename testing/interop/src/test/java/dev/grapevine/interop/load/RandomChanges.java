package dev.grapevine.interop.load;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.WorldState;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataEntry;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataWrite;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataWriteHash;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRead;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWriteHash;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.RangeQueryInfo;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.Version;
import org.jspecify.annotations.Nullable;

/** Reads and writes that chaincodes may have made, by a state that may be some blocks old when the transaction's turn comes. */
final class RandomChanges {
    /** Their order by bytes is not that of Java's strings. The second is a composite key. */
    private static final List<String> UNUSUAL_KEYS = List.of("", "\0asset\0red\0", "\uFFFD", "\uD83C\uDF47", "zz");

    private static final List<String> OF_ORGANISATIONS = List.of("_implicit_org_Org1MSP", "_implicit_org_Org2MSP");
    private static final int KEYS = 150;

    /** So many keys, the first ones, are never deleted: only these get policies of their own. */
    private static final int LASTING = 40;

    private final WorldState state;
    private final Random random;
    private boolean hasUnusualKeys = true;

    RandomChanges(WorldState state, Random random) {
        this.state = state;
        this.random = random;
    }

    private boolean once(int in) {
        return random.nextInt(in) == 0;
    }

    void keepToUsualKeys() {
        hasUnusualKeys = false;
    }

    private String key() {
        return hasUnusualKeys && once(12) ? pick(UNUSUAL_KEYS) : key(random.nextInt(KEYS));
    }

    private static String key(int number) {
        return "key%03d".formatted(number);
    }

    private static boolean isLasting(String key) {
        return key.compareTo(key(LASTING)) < 0;
    }

    private String pick(List<String> from) {
        return from.get(random.nextInt(from.size()));
    }

    /** A few reads and writes of one chaincode, each of another key. */
    ChaincodeChanges of(String chaincode) {
        ChaincodeChanges changes = ChaincodeChanges.of(chaincode);
        Set<String> keys = new LinkedHashSet<>();
        for (int left = 1 + random.nextInt(4); left > 0; left--) {
            keys.add(key());
        }
        keys.forEach(key -> add(changes, chaincode, key));
        return changes;
    }

    private void add(ChaincodeChanges changes, String chaincode, String key) {
        switch (random.nextInt(12)) {
            case 0, 1, 2, 3 ->
                changes.read(key, version(Space.ofPublic(chaincode), ByteString.copyFromUtf8(key)))
                        .write(key, value());
            case 4, 5, 6 -> changes.write(key, value());
            case 7 -> changes.read(key, version(Space.ofPublic(chaincode), ByteString.copyFromUtf8(key)));
            case 8 -> changes.keys().addRangeQueriesInfo(query(chaincode, key));
            case 9 -> {
                if (isLasting(key) || once(3)) {
                    changes.write(key, isLasting(key) ? value() : "");
                } else {
                    changes.delete(key);
                }
            }
            default -> addPrivate(changes, chaincode, key);
        }
    }

    private String value() {
        return "value " + random.nextInt(1000);
    }

    /** The version of a key, or now and then one that it does not have. */
    private @Nullable Height version(Space space, ByteString key) {
        return once(25) ? once(2) ? null : new Height(random.nextInt(5), 0) : state.version(space, key);
    }

    private void addPrivate(ChaincodeChanges changes, String chaincode, String key) {
        String collection = once(10) ? pick(OF_ORGANISATIONS) : pick(Definitions.COLLECTIONS);
        ByteString hash = Sha256.of(ByteString.copyFromUtf8(key));
        Space space = new Space(ByteString.copyFromUtf8(chaincode), ByteString.copyFromUtf8(collection));
        switch (random.nextInt(isLasting(key) ? 6 : 7)) {
            case 0, 1, 2 -> changes.writePrivate(collection, key, value());
            case 3, 4 ->
                changes.readPrivate(collection, key, version(space, hash)).writePrivate(collection, key, value());
            case 5 -> changes.readPrivate(collection, key, version(space, hash));
            default ->
                changes.hashes(collection)
                        .addHashedWrites(KVWriteHash.newBuilder()
                                .setKeyHash(hash)
                                .setIsDelete(true)
                                .setIsPurge(once(2)));
        }
    }

    /** New policies for keys of one chaincode, or their removal, with or without a new value. */
    ChaincodeChanges ofPolicies(String chaincode) {
        ChaincodeChanges changes = ChaincodeChanges.of(chaincode);
        String collection = pick(Definitions.COLLECTIONS);
        for (int number = random.nextInt(LASTING / 2); number < LASTING; number += 1 + random.nextInt(LASTING)) {
            List<KVMetadataEntry> entries = once(4)
                    ? List.of()
                    : List.of(KVMetadataEntry.newBuilder()
                            .setName("VALIDATION_PARAMETER")
                            .setValue(Definitions.ofKey(random))
                            .build());
            if (once(3)) {
                changes.hashes(collection)
                        .addMetadataWrites(KVMetadataWriteHash.newBuilder()
                                .setKeyHash(Sha256.of(ByteString.copyFromUtf8(key(number))))
                                .addAllEntries(entries));
            } else {
                changes.keys()
                        .addMetadataWrites(
                                KVMetadataWrite.newBuilder().setKey(key(number)).addAllEntries(entries));
                if (once(2)) {
                    changes.write(key(number), value());
                }
            }
        }
        return changes;
    }

    /** A query from some key on and what it found, read to its end or not. */
    private RangeQueryInfo.Builder query(String chaincode, String start) {
        String end = once(3) ? "" : key(random.nextInt(KEYS));
        int limit = once(3) ? 1 + random.nextInt(KEYS) : Integer.MAX_VALUE;
        List<KVRead> results = new ArrayList<>();
        boolean exhausted = false;
        try (KeyCursor cursor = state.scan(
                ByteString.copyFromUtf8(chaincode), ByteString.copyFromUtf8(start), ByteString.copyFromUtf8(end))) {
            while (results.size() < limit && !exhausted) {
                exhausted = !cursor.next();
                if (!exhausted) {
                    results.add(read(cursor));
                }
            }
        }
        RangeQueryInfo.Builder query = RangeQueryInfo.newBuilder()
                .setStartKey(start)
                .setItrExhausted(exhausted)
                .setEndKey(exhausted ? end : results.get(results.size() - 1).getKey());
        QueryRecord.put(results, query);
        return query;
    }

    private static KVRead read(KeyCursor at) {
        return KVRead.newBuilder()
                .setKey(at.key().toStringUtf8())
                .setVersion(Version.newBuilder()
                        .setBlockNum(at.version().block())
                        .setTxNum(at.version().transaction()))
                .build();
    }
}
