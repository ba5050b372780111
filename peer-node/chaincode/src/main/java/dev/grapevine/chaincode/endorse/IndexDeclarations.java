package dev.grapevine.chaincode.endorse;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.definition.InvokableChaincode;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.definition.StoredDefinition;
import dev.grapevine.chaincode.install.Archive;
import dev.grapevine.chaincode.install.ChaincodePackage;
import dev.grapevine.chaincode.install.InstalledPackages;
import dev.grapevine.chaincode.install.PackageIndexes;
import dev.grapevine.ledger.document.Document;
import dev.grapevine.ledger.document.JsonLibrary;
import dev.grapevine.ledger.query.IndexCatalog;
import dev.grapevine.ledger.query.IndexCatalog.Declaration;
import dev.grapevine.ledger.query.IndexDefinition;
import dev.grapevine.ledger.simulator.DocumentState;
import dev.grapevine.ledger.simulator.LedgerMoment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Declares the indexes of a package in a channel once its chaincode can be invoked there. The indexes decide the order of query results, so no
 * transaction runs before they are declared. Safe from any thread.
 */
public final class IndexDeclarations {
    private static final Logger log = LoggerFactory.getLogger(IndexDeclarations.class);
    private static final CompletableFuture<Boolean> DECLARED = CompletableFuture.completedFuture(true);

    /** Where the index definitions of the packages come from. */
    @FunctionalInterface
    public interface DatabaseFiles {
        /** The files of an installed package, by paths such as {@code statedb/couchdb/indexes/owner.json}. */
        CompletableFuture<SortedMap<String, ByteString>> of(PackageId id);
    }

    /** Where the index definitions of earlier versions come from, which are not built just for their indexes. */
    @FunctionalInterface
    public interface ReleasedFiles {
        /** The files that an external builder has released for a package; empty if no builder has built it. */
        Optional<SortedMap<String, ByteString>> of(PackageId id) throws IOException;
    }

    private final String mspId;
    private final InstalledPackages packages;
    private final DatabaseFiles files;
    private final ReleasedFiles released;
    private final Map<PackageId, CompletableFuture<PackageIndexes>> parsed = new ConcurrentHashMap<>();

    public IndexDeclarations(String mspId, InstalledPackages packages, DatabaseFiles files, ReleasedFiles released) {
        this.mspId = mspId;
        this.packages = packages;
        this.files = files;
        this.released = released;
    }

    /** Takes the definitions from the packages' {@code META-INF}, for a peer without builders. */
    public IndexDeclarations(String mspId, InstalledPackages packages) {
        this(
                mspId,
                packages,
                id -> CompletableFuture.completedFuture(id).thenApply(same -> metaInf(packages, id)),
                id -> Optional.empty());
    }

    private static SortedMap<String, ByteString> metaInf(InstalledPackages packages, PackageId id) {
        try {
            Archive.Packed file =
                    packages.archive(id).orElseThrow(() -> new IOException("the package " + id + " is gone"));
            return ChaincodePackage.installed(id, file).databaseFiles();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** As on a Go peer, a builder's release replaces the package's {@code META-INF}, even if it has no indexes. */
    private SortedMap<String, ByteString> ofEarlier(PackageId id) {
        try {
            return released.of(id).orElseGet(() -> metaInf(packages, id));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Parses the definitions of a package, and logs the invalid ones the first time. */
    private CompletableFuture<PackageIndexes> of(PackageId id) {
        return parsed.compute(
                id,
                (same, known) -> known != null && !known.isCompletedExceptionally()
                        ? known
                        : files.of(id).thenApply(found -> {
                            PackageIndexes indexes = PackageIndexes.of(found);
                            indexes.errors()
                                    .forEach(error -> log.warn("Invalid index is skipped: package={} {}", id, error));
                            return indexes;
                        }));
    }

    /** The invalid definitions of a package, as far as it has been parsed. Does not wait. */
    public List<String> errors(PackageId id) {
        CompletableFuture<PackageIndexes> known = parsed.get(id);
        return known == null
                ? List.of()
                : known.handle((indexes, failure) -> indexes == null ? List.<String>of() : indexes.errors())
                        .getNow(List.of());
    }

    /**
     * Declares the indexes of a chaincode unless that is done, or the channel's peers use LevelDB.
     *
     * @param state in which the chaincode can be invoked; it is not used after this call has returned
     */
    public CompletableFuture<Boolean> declare(String channel, InvokableChaincode chaincode, LedgerMoment state) {
        Optional<IndexCatalog> catalog = state.documents().map(DocumentState::catalog);
        if (catalog.isEmpty()) {
            return DECLARED;
        }
        Declaration known = catalog.get().of(chaincode.name());
        String packageId = chaincode.packageId().text();
        if (known.sequence() == chaincode.sequence() && known.packageId().equals(packageId)) {
            if (!parsed.containsKey(chaincode.packageId())) {
                // After a restart, the invalid definitions are reported again.
                CompletableFuture<PackageIndexes> unused = of(chaincode.packageId());
            }
            return DECLARED;
        }
        Set<String> collections = collections(chaincode.name(), state);
        List<PackageId> earlier = earlierPackages(channel, chaincode, known.sequence(), state);
        long height = state.height();
        JsonLibrary library = state.documents().orElseThrow().library();
        return of(chaincode.packageId()).thenApply(current -> {
            List<IndexCatalog.Index> indexes = new ArrayList<>();
            earlier.forEach(
                    id -> indexes.addAll(PackageIndexes.of(ofEarlier(id)).indexes()));
            indexes.addAll(current.indexes());
            current.indexes().stream()
                    .map(IndexCatalog.Index::collection)
                    .filter(collection -> !collection.isEmpty() && !collections.contains(collection))
                    .distinct()
                    .forEach(collection -> log.error(
                            "Cannot create an index for an undefined collection: channel={} chaincode={} collection={}."
                                    + " Only the collections in the chaincode definition can have indexes, and implicit"
                                    + " collections cannot",
                            channel,
                            chaincode.name(),
                            collection));
            indexes.removeIf(index -> !index.collection().isEmpty() && !collections.contains(index.collection()));
            indexes.removeIf(index -> isUnreadable(index.definition(), library, channel, chaincode.name()));
            catalog.get().declare(chaincode.name(), new Declaration(chaincode.sequence(), packageId, height, indexes));
            return true;
        });
    }

    /** A package serves all channels, and only the channel's release says how strictly its files are read. */
    private static boolean isUnreadable(IndexDefinition index, JsonLibrary library, String channel, String chaincode) {
        boolean isUnreadable = !Document.isObject(index.source(), library);
        if (isUnreadable) {
            log.error(
                    "Index definition repeats a name or is not valid Unicode, and is skipped as on the channel's Go peers: channel={} chaincode={} index={}",
                    channel,
                    chaincode,
                    index);
        }
        return isUnreadable;
    }

    private static Set<String> collections(String chaincode, LedgerMoment state) {
        return StoredDefinition.of(chaincode, state).stream()
                .flatMap(definition -> definition.parameters().collections().getConfigList().stream())
                .map(collection -> collection.getStaticCollectionConfig().getName())
                .collect(Collectors.toSet());
    }

    /**
     * The installed packages of the definitions that this peer has not seen in force: before a takeover, or while it caught up. A Go peer has
     * created their indexes and never removes any.
     */
    private List<PackageId> earlierPackages(
            String channel, InvokableChaincode chaincode, long seen, LedgerMoment state) {
        List<PackageId> earlier = new ArrayList<>();
        List<Long> unknown = new ArrayList<>();
        for (long sequence = seen + 1; sequence < chaincode.sequence(); sequence++) {
            StoredDefinition definition = new StoredDefinition(chaincode.name(), sequence, Map.of());
            definition
                    .packageAmong(packages.ids(), mspId, state)
                    .ifPresentOrElse(earlier::add, () -> unknown.add(definition.sequence()));
        }
        if (!unknown.isEmpty()) {
            log.warn(
                    "Indexes of earlier chaincode versions are unknown: channel={} chaincode={} sequences={}. Their"
                            + " packages are not installed here. If they had indexes that the current package lacks, peers"
                            + " that ran them return the results of queries without a sort in another order; add those"
                            + " indexes to the package",
                    channel,
                    chaincode.name(),
                    unknown);
        }
        return earlier;
    }
}
