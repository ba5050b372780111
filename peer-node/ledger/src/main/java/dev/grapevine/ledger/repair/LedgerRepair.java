package dev.grapevine.ledger.repair;

import com.google.protobuf.ByteString;
import dev.grapevine.base.files.DurableFile;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.ledger.archive.ArchiveNote;
import dev.grapevine.ledger.archive.ArchiveSurvey;
import dev.grapevine.ledger.archive.BlockArchive;
import dev.grapevine.ledger.archive.ObjectStore;
import dev.grapevine.ledger.audit.LedgerAudit;
import dev.grapevine.ledger.audit.Pace;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.blockstore.ChainKeys;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.ledger.commit.OfflineValidation;
import dev.grapevine.ledger.commit.RuleHistory;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.pvtstore.CopyProof;
import dev.grapevine.ledger.pvtstore.CurrentState;
import dev.grapevine.ledger.pvtstore.PrivateSalvage;
import dev.grapevine.ledger.pvtstore.ValueAudit;
import dev.grapevine.ledger.rocks.ChannelFolders;
import dev.grapevine.ledger.rocks.DatabaseFiles;
import dev.grapevine.ledger.rocks.Footprint;
import dev.grapevine.ledger.rocks.HeightMark;
import dev.grapevine.ledger.rocks.Replacement;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.SalvagedRows;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.statedb.RocksStateStore;
import dev.grapevine.ledger.store.Savepoint;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Progress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Repairs a ledger that is not open. It builds a new database beside the damaged one, and puts it in place only when it is complete. So a
 * repair that fails or is killed changes nothing.
 *
 * <p>Blocks come from the damaged files, even without a MANIFEST. A fetched block must fit the hash chain and have the
 * orderers' signatures. A block whose only intact copy is from before a rollback is fetched too. The state, the history
 * and the indexes come from validating all blocks again, and the indexes of rich queries are built when their chaincode
 * is next called. Any intact write set or private value that matches its hash is kept, and so are the intact rows of
 * the transient store. The loss of such a row is reported, and the peer pulls its write set at the commit.
 *
 * @param database the damaged ledger's {@code chain} directory
 * @param settings those of the peer, with its private data
 * @param archive the store of the peer's configured archive
 */
public record LedgerRepair(
        ChannelId channel,
        Path database,
        ValidationSettings settings,
        BlockSupply supply,
        Optional<ObjectStore> archive) {
    /** Other channels need some space to go on committing. */
    private static final long RESERVE_BYTES = 64L << 20;

    /** The new database has its latest rows twice while they are flushed. */
    private static final long MAX_WAL_BYTES = 128L << 20;

    /** A recorded height that is this far above all blocks is damaged itself. */
    private static final long MAX_LOST_BLOCKS = 1_000_000;

    /** Repairs a ledger that has no archive. */
    public LedgerRepair(ChannelId channel, Path database, ValidationSettings settings, BlockSupply supply) {
        this(channel, database, settings, supply, Optional.empty());
    }

    /**
     * Checks the ledger, and rebuilds it if it is damaged.
     *
     * @param neededHeight the height from which on the caller is going to remove the blocks, so that they need not be fetched
     * @throws IOException if the ledger cannot be repaired; the message names another way
     */
    public RepairOutcome run(Beginning beginning, long neededHeight, Progress progress) throws IOException {
        replacement().finish();
        restoreCurrent(progress);
        List<String> damage;
        boolean hasAllPushes = false;
        try (BlockStore store = BlockStore.open(channel, database)) {
            hasAllPushes = isReadable(store, Table.TRANSIENT);
            Chain chain = new Chain(store);
            RocksStateStore state = new RocksStateStore(store);
            damage = new LedgerAudit(channel, chain, state).run(new Pace(0, progress));
            if (damage.isEmpty()) {
                requireWhole(ArchiveSurvey.obstacle(blockArchive(), ArchiveNote.read(store), store.base()));
                return RepairOutcome.intact(
                        chain.first(),
                        chain.height(),
                        ValueAudit.ofClosed(state).run(bytes -> progress.report("auditing the private state")));
            }
        } catch (LedgerException e) {
            damage = List.of(e.damage().orElseThrow(() -> e));
        }
        damage.forEach(finding -> progress.announce(channel + " is damaged: " + finding));
        try {
            RepairOutcome outcome = rebuild(beginning, neededHeight, progress);
            return hasAllPushes ? outcome.withWholeTransientStore() : outcome;
        } finally {
            replacement().finish();
        }
    }

    /** Deletes the damaged databases of which the repaired ledger lacks nothing, by their {@link CopyProof}. */
    public void deleteReplaced(Progress progress) throws IOException {
        try (BlockStore store = BlockStore.open(channel, database);
                OfflineValidation validation =
                        new OfflineValidation(channel, store, settings, RuleHistory.of(store), archive)) {
            CurrentState state = validation.run(progress);
            SetAsideLedgers.deleteRepaired(
                    channel, replacement(), CopyProof.ofClosed(validation.privateTables(), state));
        }
    }

    /** Keeps a repair from calling a ledger intact whose archive has a fault, which it cannot fix. */
    public static void requireWhole(Optional<String> archiveFault) throws IOException {
        if (archiveFault.isPresent()) {
            throw new IOException("its own files need no repair, but " + archiveFault.get()
                    + ". Configure, mount or restore the archive, or run 'grapevine ledger rebind'");
        }
    }

    private Optional<BlockArchive> blockArchive() {
        return archive.map(objects -> new BlockArchive(objects, channel.name()));
    }

    /** A database opens only if it has all its synced writes, so a table that can then be read has all its rows. */
    private static boolean isReadable(BlockStore store, Table table) {
        try {
            store.run(open -> TableRows.each(open, table, new byte[0], (key, value) -> {}));
            return true;
        } catch (LedgerException damaged) {
            return false;
        }
    }

    private Replacement replacement() {
        return Replacement.of(database);
    }

    /** CURRENT only names the MANIFEST. If there are two, a crash has left one that may be incomplete, and the wrong one would lose data. */
    private void restoreCurrent(Progress progress) throws IOException {
        if (DatabaseFiles.manifest(database).filter(FileLookup::existsUnchecked).isPresent()) {
            return;
        }
        List<String> manifests = FileLookup.names(database).stream()
                .filter(name -> name.matches(DatabaseFiles.MANIFEST + "\\d+"))
                .toList();
        if (manifests.size() == 1) {
            progress.announce(channel + ": writing the file CURRENT anew, which names " + manifests.get(0));
            new DurableFile(database.resolve(DatabaseFiles.CURRENT))
                    .replace((manifests.get(0) + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    private RepairOutcome rebuild(Beginning beginning, long neededHeight, Progress progress) throws IOException {
        long bytes = sizeOf(database) + beginning.bytes();
        requireSpace(bytes, "the damaged files");
        Path fresh = replacement().begin();
        Path scratch = fresh.resolveSibling("salvage").resolve("chain");
        PrivateFiles.createFolder(scratch);
        RepairOutcome outcome;
        try (BlockStore rows = BlockStore.open(channel, scratch)) {
            Salvage salvage = Salvage.of(database, rows, progress);
            Optional<ArchivedChain> archived = blockArchive().map(blocks -> new ArchivedChain(blocks, salvage));
            ArchiveNote note = ArchiveNote.newest(key -> salvage.rows().of(Table.NOTES, key));
            if (note.first() == 0 && beginning.equals(Beginning.GENESIS)) {
                Optional<String> obstacle = ArchiveSurvey.obstacle(
                        blockArchive(), note, salvage.formerContent().base());
                if (obstacle.isPresent()) {
                    throw Beginning.needsArchive(channel, obstacle.get());
                }
            }
            boolean beginsInArchive = salvage.lacksFirstBlocks()
                    && beginning.equals(Beginning.GENESIS)
                    && archived.isPresent()
                    && archived.get().hasBeginning();
            if (salvage.lacksFirstBlocks() && !beginsInArchive) {
                Beginning.requireLater(beginning, channel);
            }
            // The rows that were found have taken space that was not known before.
            rows.writeFiles(RocksTables::flush);
            requireSpace(bytes, "its temporary copy of the private data");
            long recorded = new HeightMark(database).read().height();
            long height = recorded > 0 && recorded - salvage.height() < MAX_LOST_BLOCKS ? recorded : salvage.height();
            progress.announce(channel + " will be rebuilt from " + beginning.description() + " up to height " + height
                    + ". Intact blocks and private data are copied, damaged blocks are fetched, and state and indexes"
                    + " are computed anew. The damaged files stay until that has succeeded");
            beginning.write(channel, fresh, settings, progress);
            try (BlockStore store = BlockStore.open(channel, fresh)) {
                if (beginsInArchive) {
                    archived.orElseThrow().index(store, progress);
                    store.write(note.next(
                            0, note.identity(), archived.orElseThrow().archive().location())::put);
                } else {
                    keepBinding(note, store);
                }
                ChainRepair blocks = new ChainRepair(channel, salvage, store, settings.provider(), supply, archived);
                blocks.extend(
                        Math.max(1, height),
                        Math.max(1, Math.min(neededHeight, Math.min(height, salvage.height()))),
                        progress);
                requireMember(blocks);
                outcome = validate(store, salvage, Math.max(height, store.height()), blocks.fetched(), progress);
            }
        }
        if (outcome.height() < outcome.formerHeight()) {
            ChannelFolders.preResetHeight(database).raise(outcome.formerHeight());
        }
        replacement().commit();
        return outcome;
    }

    /** The damaged ledger's binding replaces that of a backup. It covers only the pruned blocks whose hashes the new ledger has. */
    private static void keepBinding(ArchiveNote note, BlockStore store) {
        if (note.isBound() || note.version() > 0) {
            long first = note.isBound()
                    ? Math.min(
                            Math.max(note.first(), store.historyStart()),
                            store.base().height())
                    : note.first();
            long version = Math.max(note.version(), ArchiveNote.read(store).version()) + 1;
            store.write(new ArchiveNote(version, first, note.identity(), note.location())::put);
        }
    }

    /** An offline command may run with a wrong {@code core.yaml}, and would then keep the private data of nobody. */
    private void requireMember(ChainRepair blocks) throws IOException {
        if (blocks.configuration()
                .flatMap(config -> config.application().organisation(organisation()))
                .isEmpty()) {
            throw wrongOrganisation("is no organisation of channel " + channel);
        }
    }

    private MspId organisation() {
        return Objects.requireNonNull(settings.privateData()).organisation();
    }

    private IOException wrongOrganisation(String why) {
        return new IOException("peer.localMspId is " + organisation() + ", which " + why
                + "; run the command with the peer's own settings");
    }

    /** Computes the state and restores the private data. */
    private RepairOutcome validate(
            BlockStore store, Salvage salvage, long formerHeight, long fetched, Progress progress) throws IOException {
        keepDecisions(store, salvage.rows());
        try (OfflineValidation validation = new OfflineValidation(
                channel,
                store,
                settings,
                RuleHistory.of(database, salvage.rows().of(Table.NOTES, ChainKeys.RULES)),
                archive)) {
            PrivateSalvage privateData = new PrivateSalvage(validation.privateTables(), salvage.rows());
            privateData.keepLaterPurges();
            CurrentState state = validation.run(progress);
            Optional.ofNullable(state.obstacle()).ifPresent(obstacle -> progress.announce(channel + ": " + obstacle));
            long fullHeight = Math.max(
                    formerHeight, ChannelFolders.preResetHeight(database).read());
            boolean hasAllBlocks = state.store().savepoint().height() >= fullHeight;
            Optional<Space> foreign =
                    privateData.foreignCollection(state, salvage.formerContent().newestSets(), hasAllBlocks);
            if (foreign.isPresent()) {
                throw wrongOrganisation("is not entitled to the ledger's private data of " + foreign.get());
            }
            PrivateSalvage.Result sets = privateData.restore(state, fullHeight, progress);
            store.writeFiles(RocksTables::flush);
            return new RepairOutcome(
                    true,
                    store.base().height(),
                    store.height(),
                    formerHeight,
                    fetched,
                    sets,
                    deviation(state, salvage),
                    salvage.formerContent().droppedBy(store),
                    true);
        }
    }

    /** These notes record an operator's rebuild or rollback, so no block brings them back. */
    private static void keepDecisions(BlockStore store, SalvagedRows rows) {
        TableRows.Visitor keep =
                (key, value) -> store.write((open, batch) -> batch.put(open.of(Table.NOTES), key, value));
        rows.each(Table.NOTES, ChainKeys.JUDGED_ANEW_FROM, keep);
        rows.each(Table.NOTES, ChainKeys.REMOVED_BLOCK, (key, hash) -> {
            if (Arrays.compareUnsigned(key, ChainKeys.removedBlock(store.height())) >= 0) {
                keep.visit(key, hash);
            }
        });
    }

    private static Optional<String> deviation(CurrentState state, Salvage salvage) throws IOException {
        Savepoint last = state.store().savepoint();
        if (state.obstacle() != null
                && !formerResults(state, salvage, last.height()).isEmpty()) {
            return Optional.of("its validation stops earlier than before the repair, because " + state.obstacle());
        }
        List<ByteString> former = formerResults(state, salvage, last.height() - 1);
        // A snapshot need not have a commit hash.
        boolean differs = !former.isEmpty()
                && !last.commitHash().isEmpty()
                && !former.contains(last.commitHash())
                && !former.contains(ByteString.EMPTY);
        return differs
                ? Optional.of("the commit hash of block " + (last.height() - 1) + " differs from the one before the"
                        + " repair. Check ledger.state.stateDatabase, and run 'grapevine ledger compare'")
                : Optional.empty();
    }

    private static List<ByteString> formerResults(CurrentState state, Salvage salvage, long number) throws IOException {
        return salvage.commitHashes(
                number, state.store().chain().headerHash(number).orElse(ByteString.EMPTY));
    }

    private void requireSpace(long bytes, String beside) throws IOException {
        long needed = bytes + Math.min(bytes, MAX_WAL_BYTES) + RESERVE_BYTES;
        long free = Footprint.freeBytes(replacement().directory());
        if (free < needed) {
            throw new IOException("No space left on device: the repair of channel " + channel + " needs "
                    + (needed >> 20) + " MiB beside " + beside + ", and " + (free >> 20)
                    + " MiB are free");
        }
    }

    static long sizeOf(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        }
    }
}
