package dev.grapevine.ledger.simulator;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.chain.KeyModification;
import dev.grapevine.ledger.document.Document;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.KeyOrder;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.update.CouchDbRules;
import java.util.Iterator;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.hyperledger.fabric.protos.ledger.rwset.CollectionPvtReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.NsPvtReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.TxPvtReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.TxReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataEntry;
import org.jspecify.annotations.Nullable;

/**
 * One transaction on its way through its chaincodes. Reads give what was committed, never what the transaction itself has written; writes are
 * only recorded. One thread at a time. Close it.
 *
 * <p>A page of a query, or a query over private keys, is not protected against keys that appear meanwhile. A transaction that has made one may not
 * write, and one that has written may not make one.
 */
public final class Simulator implements AutoCloseable {
    /** Fabric's words for a private value that a peer lacks, which applications and libraries look for. */
    public static final String NOT_AVAILABLE = "private data matching public hash version is not available";

    private final LedgerMoment moment;
    /** Null if the channel's Go peers use LevelDB. */
    private final @Nullable DocumentState couchDb;

    private final String transactionId;
    private final SetSize size;
    private final NavigableMap<ByteString, NamespaceRecord> namespaces = new TreeMap<>(KeyOrder.BYTES);

    private boolean hasWritten;
    private boolean hasPaged;
    private boolean hasQueriedPrivateKeys;

    /** @param moment closed with this */
    public Simulator(LedgerMoment moment, String transactionId) {
        this(moment, transactionId, 0);
    }

    /** @param maxSetSize {@code ledger.state.maxRWSetSize}; 0 for no limit */
    public Simulator(LedgerMoment moment, String transactionId, int maxSetSize) {
        this.size = new SetSize(maxSetSize);
        this.moment = moment;
        this.couchDb = moment.documents().orElse(null);
        this.transactionId = transactionId;
    }

    /** The state that the simulation reads; direct reads of it leave no record. */
    public LedgerMoment moment() {
        return moment;
    }

    private NamespaceRecord of(ByteString namespace) {
        return namespaces.computeIfAbsent(namespace, first -> new NamespaceRecord(size));
    }

    private CollectionRecord of(Space collection) {
        return of(collection.namespace()).collection(collection.collection());
    }

    /** Reads a public key; null if there is none. */
    public @Nullable StateEntry read(ByteString namespace, ByteString key) {
        requireStorable(key);
        StateEntry entry = moment.get(Space.ofPublic(namespace), key);
        of(namespace).publicKeys().read(key, entry == null ? null : entry.version());
        return entry == null
                ? null
                : new StateEntry(readByKey(Space.ofPublic(namespace), key, entry), entry.metadata(), entry.version());
    }

    private ByteString readByKey(Space space, ByteString key, StateEntry entry) {
        if (couchDb == null) {
            return entry.value();
        }
        moment.turns().admitDocument(entry.value());
        return couchDb.readByKey(space, key, entry);
    }

    /** The form in which a range returns a value. */
    public ByteString rangeValue(ByteString stored) {
        if (couchDb == null) {
            return stored;
        }
        moment.turns().admitDocument(stored);
        return Document.normalForm(stored, couchDb.library());
    }

    /** The value of a public key; empty if there is none. */
    public ByteString get(ByteString namespace, ByteString key) {
        StateEntry entry = read(namespace, key);
        return entry == null ? ByteString.EMPTY : entry.value();
    }

    /** Reads the entry of a private key that everybody has, with the hash of its value; null if there is none. */
    public @Nullable StateEntry readHash(Space collection, ByteString key) {
        StateEntry entry = moment.get(collection, Sha256.of(key));
        of(collection).read(key, entry == null ? null : entry.version());
        return entry;
    }

    /**
     * The value of a private key; empty if there is none.
     *
     * @throws EndorsementException if the key exists and this peer lacks its value
     */
    public ByteString getPrivate(Space collection, ByteString key) {
        requireStorable(key);
        StateEntry hash = moment.get(collection, Sha256.of(key));
        StateEntry value = hash == null ? null : moment.privateValue(collection, key);
        if (hash != null && (value == null || !value.version().equals(hash.version()))) {
            throw new EndorsementException(notAvailable(hash.version(), value == null ? null : value.version()));
        }
        readHash(collection, key);
        of(collection).readValue();
        return value == null ? ByteString.EMPTY : readByKey(collection, key, value);
    }

    /** The whole error for a private value that this peer lacks. */
    public static String notAvailable(Height ofHash, @Nullable Height ofValue) {
        return NOT_AVAILABLE + ". Public hash version = " + text(ofHash) + ", Private data version = "
                + (ofValue == null ? "<nil>" : text(ofValue));
    }

    private static String text(Height version) {
        return "{BlockNum: " + Long.toUnsignedString(version.block()) + ", TxNum: "
                + Long.toUnsignedString(version.transaction()) + "}";
    }

    /** Writes a public key; an empty value deletes it. */
    public void put(ByteString namespace, ByteString key, ByteString value) {
        beginWrite(key, value);
        lookForPolicy(namespace, key);
        of(namespace).publicKeys().write(key, new KeyRecord.Write(value, false));
    }

    /** Replaces all metadata of a public key by one entry. */
    public void putMetadata(ByteString namespace, ByteString key, KVMetadataEntry entry) {
        beginWrite(key, ByteString.EMPTY);
        lookForPolicy(namespace, key);
        of(namespace).publicKeys().writeMetadata(key, entry);
    }

    /** Writes a private key; an empty value deletes it. */
    public void putPrivate(Space collection, ByteString key, ByteString value) {
        beginWrite(key, value);
        of(collection).write(key, new KeyRecord.Write(value, false));
    }

    /** Deletes a private key and its past. */
    public void purge(Space collection, ByteString key) {
        beginWrite(key, ByteString.EMPTY);
        of(collection).write(key, new KeyRecord.Write(ByteString.EMPTY, true));
    }

    /** Replaces all metadata of a private key by one entry, which everybody sees. */
    public void putPrivateMetadata(Space collection, ByteString key, KVMetadataEntry entry) {
        beginWrite(key, ByteString.EMPTY);
        of(collection).writeMetadata(key, entry);
    }

    private void beginWrite(ByteString key, ByteString value) {
        if (hasPaged) {
            throw tooLate("a paginated query");
        }
        if (hasQueriedPrivateKeys) {
            throw tooLate("queries on pvt data");
        }
        // As in Fabric, a write that is refused below counts as a write.
        hasWritten = true;
        requireStorable(key);
        if (couchDb != null) {
            CouchDbRules.valueRefusal(value, couchDb.library()).ifPresent(Simulator::refuse);
        }
    }

    /**
     * Refuses a key that the state database cannot store. Validation never sees private keys and values, so Go peers with CouchDB rely on the
     * endorser for this check.
     */
    public void requireStorable(ByteString key) {
        if (couchDb != null) {
            CouchDbRules.keyRefusal(key).ifPresent(Simulator::refuse);
        }
    }

    /** A Go peer reads a key that is written, to find its endorsement policy. That brings the key into its cache. */
    private void lookForPolicy(ByteString namespace, ByteString key) {
        Space space = Space.ofPublic(namespace);
        StateEntry entry = couchDb != null && moment.hasMetadata(namespace) ? moment.get(space, key) : null;
        if (entry != null) {
            readByKey(space, key, entry);
        }
    }

    /** Fabric's errors have the refused key or field in brackets. */
    private static void refuse(String why) {
        throw new EndorsementException(why, why.replaceFirst("(?s)\\[.*]", "[…]"));
    }

    /** In Fabric's own spelling. */
    private EndorsementException tooLate(String query) {
        return new EndorsementException("txid [" + transactionId
                + "]: unsuppored transaction. Transaction has already performed " + query + ". Writes are not allowed");
    }

    private void requireNoWrites(String queries) {
        if (hasWritten) {
            throw new EndorsementException("txid [" + transactionId + "]: unsuppored transaction. " + queries
                    + " supported only in a read-only transaction");
        }
    }

    /** The public keys of a chaincode from {@code start} on, up to and without {@code end}, which may be empty for the last. */
    public RangeScan scan(ByteString namespace, ByteString start, ByteString end) {
        RangeScan range = new RangeScan(moment.scan(namespace, start, end), start, end, couchDb, size);
        of(namespace).add(range);
        size.add(SetSize.ofRange(start, end));
        return range;
    }

    /** As {@link #scan}, for one page of the results. */
    public RangeScan scanPage(ByteString namespace, ByteString start, ByteString end) {
        beginPage();
        return scan(namespace, start, end);
    }

    private void beginPage() {
        requireNoWrites("Paginated queries are");
        hasPaged = true;
    }

    /** The private keys of a collection that this peer has. Nothing is recorded. Close it. */
    public KeyCursor scanPrivate(Space collection, ByteString start, ByteString end) {
        beginPrivateQuery();
        return moment.scanPrivate(collection, start, end);
    }

    private void beginPrivateQuery() {
        requireNoWrites("Queries on pvt data is");
        hasQueriedPrivateKeys = true;
    }

    /** Whether JSON queries can be made, as they can only where the Go peers use CouchDB. */
    public boolean hasRichQueries() {
        return couchDb != null;
    }

    /** A JSON query over the public keys of a chaincode. Close it. */
    public RichQuery query(ByteString namespace, ByteString text) {
        return query(namespace, text, "", 0);
    }

    /** As {@link #query}, for one page of the results. */
    public RichQuery queryPage(ByteString namespace, ByteString text, String bookmark, int pageSize) {
        beginPage();
        return query(namespace, text, bookmark, pageSize);
    }

    private RichQuery query(ByteString namespace, ByteString text, String bookmark, int pageSize) {
        return new RichQuery(
                Objects.requireNonNull(couchDb),
                Space.ofPublic(namespace),
                text,
                bookmark,
                pageSize,
                (key, version) -> of(namespace).publicKeys().read(key, version));
    }

    /** A JSON query over the private keys of a collection that this peer has. Nothing is recorded. Close it. */
    public RichQuery queryPrivate(Space collection, ByteString text) {
        beginPrivateQuery();
        return new RichQuery(Objects.requireNonNull(couchDb), collection, text, "", 0, (key, version) -> {});
    }

    /** The changes to a public key, the newest first. Nothing is recorded. */
    public Iterator<KeyModification> history(ByteString namespace, ByteString key) {
        return moment.history(namespace, key);
    }

    /** The public results: a serialised rwset.TxReadWriteSet. */
    public ByteString results() {
        size.requireWithinLimit();
        TxReadWriteSet.Builder set = TxReadWriteSet.newBuilder();
        namespaces.forEach((name, accesses) -> set.addNsRwset(accesses.results(name)));
        return set.build().toByteString();
    }

    /** What only members of its collections may see; without entries if nothing private was written. */
    public TxPvtReadWriteSet privateResults() {
        TxPvtReadWriteSet.Builder set = TxPvtReadWriteSet.newBuilder();
        namespaces.forEach((name, accesses) -> {
            NsPvtReadWriteSet.Builder written = NsPvtReadWriteSet.newBuilder().setNamespaceBytes(name);
            accesses.collections().forEach((collection, record) -> {
                ByteString writes = record.privateWrites();
                if (!writes.isEmpty()) {
                    written.addCollectionPvtRwset(CollectionPvtReadWriteSet.newBuilder()
                            .setCollectionNameBytes(collection)
                            .setRwset(writes));
                }
            });
            if (written.getCollectionPvtRwsetCount() > 0) {
                set.addNsPvtRwset(written);
            }
        });
        return set.build();
    }

    NavigableMap<ByteString, NamespaceRecord> namespaces() {
        return namespaces;
    }

    @Override
    public void close() {
        namespaces.values().forEach(NamespaceRecord::close);
        moment.close();
    }
}
