package dev.grapevine.interop.validation;

import static dev.grapevine.interop.validation.Cases.ORG1;
import static dev.grapevine.interop.validation.Cases.shop;
import static dev.grapevine.interop.validation.Cases.signedBy;
import static dev.grapevine.interop.validation.Cases.text;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.conflict.MerkleSummary;
import dev.grapevine.ledger.conflict.ReadSequence;
import dev.grapevine.ledger.form.KeyAccess;
import dev.grapevine.ledger.form.RangeQuery;
import dev.grapevine.ledger.state.Height;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVReadHash;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWriteHash;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.QueryReadsMerkleSummary;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.RangeQueryInfo;

/** Reads and range queries that may conflict. */
record ReadCases(Cases cases) {

    private static final int SUMMARISED = 46;

    void add() {
        addRanges();
        summaries();
        aliases();
    }

    private static ChaincodeChanges range() {
        return ChaincodeChanges.of("range");
    }

    private static RangeQueryInfo.Builder query(String start, String end, Height version, String... found) {
        RangeQueryInfo.Builder query =
                RangeQueryInfo.newBuilder().setStartKey(start).setEndKey(end).setItrExhausted(true);
        for (String key : found) {
            query.getRawReadsBuilder()
                    .addKvReads(range().read(key, version).keys().getReads(0));
        }
        return query;
    }

    private static ChaincodeChanges asking(String namespace, RangeQueryInfo.Builder query) {
        ChaincodeChanges changes = ChaincodeChanges.of(namespace);
        changes.keys().addRangeQueriesInfo(query);
        return changes;
    }

    private static ChaincodeChanges exhausted(String start, String end, Height version, String... found) {
        return asking("range", query(start, end, version, found));
    }

    private static ChaincodeChanges unfinished(String start, String end, Height version, String... found) {
        return asking("range", query(start, end, version, found).setItrExhausted(false));
    }

    /** Adds the cases that also suit a peer with CouchDB. */
    void addRanges() {
        cases.define("range", signedBy(ORG1), ByteString.EMPTY);
        String late = "\uE000";
        String last = "\uD800\uDC00";
        Height old = cases.next(0);
        cases.block(
                "writes keys for range queries",
                range().write("a", "1")
                        .write("b", "1")
                        .write("c", "1")
                        .write("Z", "1")
                        .write(late, "1")
                        .write(last, "1"));
        cases.block(
                "ranges with all results, one too few and one too many",
                exhausted("a", "c", old, "a", "b"),
                exhausted("a", "c", old, "a"),
                exhausted("a", "c", old, "a", "b", "c"));
        cases.block("a range across the keys that CouchDB reserves", exhausted("A", "b", old, "Z", "a"));
        cases.block("a range in the order of UTF-8, which is not that of UTF-16", exhausted(late, "", old, late, last));
        cases.block(
                "unfinished ranges that end at a key and at no key",
                unfinished("a", "b", old, "a", "b"),
                unfinished("a", "bb", old, "a", "b"));
        cases.block(
                "a write, and ranges that end before their start",
                range().write("bb", "1"),
                exhausted("c", "a", old),
                unfinished("c", "a", old, "a"));
        Height fresh = cases.next(0);
        cases.block(
                "a write and a deletion, and unfinished ranges that end at these keys",
                range().write("a", "2").delete("c"),
                unfinished("a", "a", fresh, "a"),
                unfinished("c", "c", old, "c"),
                unfinished("c", "c", old));
        cases.block(
                "a stale read and a phantom in one namespace, and a phantom before a stale read",
                cases.byOrg1(exhausted("a", "b", old).read("a", null)),
                cases.byOrg1(exhausted("a", "b", old), shop().read("missing", old)));
        cases.block("a read of a missing key with version 0.0", range().read("missing", new Height(0, 0)));
    }

    private static ChaincodeChanges summarised(String start, String end, RangeQuery.Summary summary) {
        return asking(
                "tree",
                query(start, end, new Height(0, 0))
                        .setReadsMerkleHashes(QueryReadsMerkleSummary.newBuilder()
                                .setMaxDegree(summary.maxDegree())
                                .setMaxLevel(summary.level())
                                .addAllMaxLevelHashes(summary.hashes())));
    }

    private void summaries() {
        cases.define("tree", signedBy(ORG1), ByteString.EMPTY);
        List<String> keys = IntStream.rangeClosed(0, SUMMARISED)
                .mapToObj(index -> index == 0 ? "" : "k" + (100 + index))
                .toList();
        ChaincodeChanges writes = ChaincodeChanges.of("tree");
        keys.forEach(key -> writes.write(key, "1"));
        Height version = cases.next(0);
        cases.block("writes keys for summarised range queries", writes);
        List<KeyAccess.Read> reads =
                keys.stream().map(key -> new KeyAccess.Read(text(key), version)).toList();
        for (int count : List.of(3, 4, 9, 10, 18, 19, 22, 27, 28, SUMMARISED)) {
            RangeQuery.Summary summary = MerkleSummary.of(2, ReadSequence.of(reads.subList(0, count)))
                    .orElseThrow();
            cases.block(
                    "a summary of " + count + " results, for their range and for a shorter one",
                    summarised("", keys.get(count), summary),
                    summarised("", keys.get(count - 1), summary));
        }
        String last = keys.get(SUMMARISED);
        cases.block(
                "an unfinished range without an end, without and with the empty key",
                asking("tree", query(last, "", version, last).setItrExhausted(false)),
                asking("tree", query(last, "", version, last, "").setItrExhausted(false)));
        RangeQuery.Summary empty = new RangeQuery.Summary(2, 1, List.of());
        cases.block(
                "a summary without hashes, for no result and for one",
                summarised("x", "y", empty),
                summarised("", keys.get(1), empty));
        cases.block("a summary of the largest degree", summarised("", "", new RangeQuery.Summary(-1, 1, List.of())));
    }

    /** Adds a block that reads a key as missing, with its version, in an empty range, and in a range that contains it. */
    private void alias(String description, String namespace, String key, Height version) {
        cases.block(
                description,
                Stream.of(
                                ChaincodeChanges.of(namespace).read(key, null),
                                ChaincodeChanges.of(namespace).read(key, version),
                                asking(namespace, query(key, key + "z", version)),
                                asking(namespace, query(key, key + "z", version, key)),
                                asking(namespace, query("", "", version)),
                                asking(namespace, query(key, key, version, key).setItrExhausted(false)))
                        .map(read -> cases.byOrg1(range(), read))
                        .toArray(Envelope[]::new));
    }

    /** A namespace that is only read needs no definition, so it can have any name. */
    private void aliases() {
        ChaincodeChanges writes = shop().write("left\0right", "1");
        writes.hashes("secret")
                .addHashedWrites(
                        KVWriteHash.newBuilder().setKeyHash(text("text")).setValueHash(text("1")));
        Height version = cases.next(0);
        cases.block("writes a key with a zero byte, and a hashed key that is text", writes);
        alias("reads a hashed key through the name of its collection's namespace", "shop$$hsecret", "text", version);
        alias("reads a key through a namespace that ends with the key's first part", "shop\0left", "right", version);
        alias("reads the channel's configuration", "", "CHANNEL_CONFIG_ENV_BYTES", new Height(0, 0));
        cases.block(
                "reads in a collection that has no name, and in one that is not defined",
                shop().readPrivate("", "key", null),
                shop().readPrivate("", "key", version),
                shop().readPrivate("nowhere", "key", null));
        ChaincodeChanges hashed = shop();
        hashed.hashes("secret\0te").addHashedReads(KVReadHash.newBuilder().setKeyHash(text("xt")));
        cases.block("reads in a collection whose name has a zero byte", hashed);
        cases.block(
                "changes these keys, and reads their former versions through the other names",
                cases.byOrg1(writes),
                cases.byOrg1(range(), ChaincodeChanges.of("shop$$hsecret").read("text", version)),
                cases.byOrg1(range(), ChaincodeChanges.of("shop\0left").read("right", version)));
    }
}
