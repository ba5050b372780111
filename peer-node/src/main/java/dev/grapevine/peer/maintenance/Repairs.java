package dev.grapevine.peer.maintenance;

import dev.grapevine.base.Printable;
import dev.grapevine.base.time.Pool;
import dev.grapevine.ledger.archive.ObjectStore;
import dev.grapevine.ledger.audit.AuditText;
import dev.grapevine.ledger.backup.PackageFiles;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.repair.Beginning;
import dev.grapevine.ledger.repair.LedgerRepair;
import dev.grapevine.ledger.repair.RepairOutcome;
import dev.grapevine.ledger.rocks.Replacement;
import dev.grapevine.peer.config.ArchiveStores;
import dev.grapevine.peer.config.LedgerSettings;
import dev.grapevine.peer.config.LoadedOptions;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.RepairRequest;
import dev.grapevine.proto.admin.RepairResult;
import dev.grapevine.proto.admin.RepairedLedger;
import dev.grapevine.proto.admin.RepairedLedgerOrBuilder;
import dev.grapevine.proto.api.OperationRefusedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out an administrator's request for a repair. This class has the steps that a running and a stopped peer share. */
public final class Repairs {
    private static final Logger log = LoggerFactory.getLogger(Repairs.class);

    private Repairs() {}

    /** Repairs one channel. */
    interface Step {
        RepairedLedger repair(ChannelId channel) throws IOException;
    }

    /** Repairs the ledgers of a peer that is not running. It fetches blocks, but private data comes only when the peer runs again. */
    public static RepairResult ofStopped(
            StoppedLedgers stopped, LoadedOptions options, RepairRequest request, Progress progress)
            throws IOException {
        stopped.lock().claim();
        LedgerDirectory ledgers = stopped.ledgers();
        return each(options, ledgers, request, channel -> {
            RepairOutcome outcome = closed(options, ledgers, channel, request, List.of(), true, progress);
            return report(ledgers, channel, describe(channel, outcome));
        });
    }

    /** A channel that cannot be repaired does not keep the others from it. */
    static RepairResult each(LoadedOptions options, LedgerDirectory ledgers, RepairRequest request, Step step)
            throws IOException {
        if (!request.hasChannel() && request.getBeginningCase() != RepairRequest.BeginningCase.BEGINNING_NOT_SET) {
            throw new IllegalArgumentException("a repair from a snapshot or a backup needs a channel");
        }
        List<ChannelId> channels = ledgers.joined().stream()
                .filter(channel -> !request.hasChannel() || channel.name().equals(request.getChannel()))
                .toList();
        if (request.hasChannel() && channels.isEmpty()) {
            throw new IllegalArgumentException("this peer has no ledger of channel '" + request.getChannel() + "'");
        }
        RepairResult.Builder result = RepairResult.newBuilder();
        for (ChannelId channel : channels) {
            try {
                result.addLedgers(step.repair(channel));
            } catch (IOException | UncheckedIOException | LedgerException | OperationRefusedException e) {
                log.error("Cannot repair a ledger: channel={} reason={}", channel, Printable.reason(e));
                result.addLedgersBuilder().setChannel(channel.name()).setFailure(Printable.reason(e));
            }
        }
        return result.addAllDamagedPackages(
                        PackageFiles.damageIn(options.nodeOptions().storage()))
                .build();
    }

    /**
     * Repairs a ledger that is not open.
     *
     * @param members addresses of peers to ask for blocks
     * @param staysClosed false if the caller opens the ledger next, and then deletes the damaged files itself
     */
    static RepairOutcome closed(
            LoadedOptions options,
            LedgerDirectory ledgers,
            ChannelId channel,
            RepairRequest request,
            List<String> members,
            boolean staysClosed,
            Progress progress)
            throws IOException {
        Beginning beginning = beginning(options, ledgers, channel, request);
        Optional<ObjectStore> archive = ArchiveStores.open(options.settings());
        // The pool is not the peer's own, whose threads the other channels need.
        ExecutorService workers = Pool.LEDGER_REPAIR.fixed(Runtime.getRuntime().availableProcessors());
        try (DeliveredBlocks supply = new DeliveredBlocks(options, members)) {
            LedgerRepair repair =
                    new LedgerRepair(channel, ledgers.database(channel), options.validation(workers), supply, archive);
            RepairOutcome outcome = repair.run(beginning, Long.MAX_VALUE, progress);
            if (outcome.rebuilt()) {
                // The position of an interrupted check refers to the old files.
                PeerVerification.order(options.nodeOptions().storage(), channel);
            }
            if (staysClosed) {
                cleanUp(repair, outcome, progress);
            }
            return outcome;
        } finally {
            workers.shutdownNow();
            archive.ifPresent(ObjectStore::close);
        }
    }

    static Beginning beginning(LoadedOptions options, LedgerDirectory ledgers, ChannelId channel, RepairRequest request)
            throws IOException {
        return switch (request.getBeginningCase()) {
            case SNAPSHOT -> Beginning.snapshot(channel, Path.of(request.getSnapshot()));
            case BACKUP ->
                Beginning.backup(
                        channel,
                        LedgerSettings.backup(options.nodeOptions().storage(), options.settings(), ledgers)
                                .backups(),
                        request.getBackup());
            case BEGINNING_NOT_SET -> Beginning.GENESIS;
        };
    }

    static RepairedLedger.Builder describe(ChannelId channel, RepairOutcome outcome) {
        RepairedLedger.Builder ledger = RepairedLedger.newBuilder()
                .setChannel(channel.name())
                .setRebuilt(outcome.rebuilt())
                .setFirstBlock(outcome.first())
                .setHeight(outcome.height())
                .setFormerHeight(outcome.formerHeight())
                .setFetchedBlocks(outcome.fetchedBlocks())
                .setRestoredSets(outcome.privateData().restored())
                .setMissingSets(outcome.privateData().missing())
                .setPrivateState(outcome.privateData().audit())
                .setDropped(outcome.dropped().orElse(""))
                .setTransientStoreInDoubt(outcome.transientStoreInDoubt());
        outcome.deviation().ifPresent(how -> ledger.setFailure("its files are replaced, but " + how));
        for (SetId set : outcome.privateData().someMissing()) {
            ledger.addMissingBuilder()
                    .setChaincode(set.collection().namespace().toStringUtf8())
                    .setCollection(set.collection().collection().toStringUtf8())
                    .setBlock(set.block())
                    .setTransaction(set.place().transaction());
        }
        return ledger;
    }

    /** Whether a ledger is repaired, and nothing is known to be missing or lost. */
    public static boolean isWhole(RepairedLedgerOrBuilder ledger) {
        return ledger.getFailure().isEmpty()
                && ledger.getMissingSets() == 0
                && ledger.getHeight() >= ledger.getFormerHeight()
                && ledger.getDropped().isEmpty()
                && !new AuditText(ledger.getPrivateState()).hasFailed();
    }

    /** Whether the audit has shown that nothing is lacking. Otherwise the damaged files stay, since an expert may get more out of them. */
    static boolean lacksNothing(RepairedLedgerOrBuilder ledger) {
        return isWhole(ledger) && new AuditText(ledger.getPrivateState()).isComplete();
    }

    /** Deletes the damaged files after the repair of a stopped peer, unless they have anything that the new ledger lacks. */
    static void cleanUp(LedgerRepair repair, RepairOutcome outcome, Progress progress) throws IOException {
        if (outcome.rebuilt() && lacksNothing(describe(repair.channel(), outcome))) {
            repair.deleteReplaced(progress);
        }
    }

    /** Adds the damaged databases that stay, and logs the result. */
    static RepairedLedger report(LedgerDirectory ledgers, ChannelId channel, RepairedLedger.Builder ledger)
            throws IOException {
        Replacement.of(ledgers.database(channel))
                .replaced()
                .forEach(kept -> ledger.addKept(kept.toAbsolutePath().toString()));
        log.info(
                "Repair ended: channel={} rebuilt={} height={} fetchedBlocks={} missingPrivateWriteSets={} lostValues={} kept={}",
                channel,
                ledger.getRebuilt(),
                ledger.getHeight(),
                ledger.getFetchedBlocks(),
                ledger.getMissingSets(),
                ledger.getPrivateState().getLost(),
                ledger.getKeptList());
        return ledger.build();
    }
}
