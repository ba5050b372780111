package dev.grapevine.peer.maintenance;

import dev.grapevine.ledger.archive.ServedBlocks;
import dev.grapevine.ledger.audit.Pace;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.privatedata.MissingCount;
import dev.grapevine.ledger.pvtstore.PrivateSalvage;
import dev.grapevine.ledger.repair.Beginning;
import dev.grapevine.ledger.repair.LedgerRepair;
import dev.grapevine.ledger.repair.RepairOutcome;
import dev.grapevine.ledger.repair.SetAsideLedgers;
import dev.grapevine.ledger.rocks.DatabaseFiles;
import dev.grapevine.ledger.rocks.Replacement;
import dev.grapevine.peer.config.LoadedOptions;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.MissingPrivateData;
import dev.grapevine.proto.admin.RepairRequest;
import dev.grapevine.proto.admin.RepairResult;
import dev.grapevine.proto.admin.RepairedLedger;
import dev.grapevine.proto.admin.VerifiedLedger;
import dev.grapevine.services.ChannelReports;
import dev.grapevine.services.ServedChannel;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/** Repairs the ledgers of a running peer. A damaged channel is closed meanwhile, and the others go on. */
record PeerRepair(
        LoadedOptions options,
        LedgerDirectory ledgers,
        RunningChannels channels,
        ChannelReports reports,
        Function<ChannelId, List<String>> addresses,
        PeerVerification verification) {
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Other members are asked again after so many looks without progress, since gossip may have found them only now. */
    private static final int LOOKS_PER_REQUEST = 10;

    /** Carries out a request on the calling thread. */
    RepairResult run(RepairRequest request, Progress progress) throws IOException {
        return Repairs.each(options, ledgers, request, channel -> {
            RepairedLedger.Builder ledger = Repairs.describe(channel, repair(channel, request, progress));
            Optional<RocksLedger> open = find(channel);
            Optional<String> closed =
                    ledgers.lifecycles().of(channel).conditions().detail(Condition.CLOSED);
            if (closed.isPresent()) {
                throw new IOException("its files are intact, but it cannot be opened: " + closed.get());
            }
            if (open.isPresent()
                    && (ledger.getRebuilt()
                            || !Replacement.of(ledgers.database(channel))
                                    .replaced()
                                    .isEmpty())) {
                awaitTheRest(open.get(), ledger, TimeUnit.SECONDS.toNanos(request.getWaitSeconds()), progress);
                ledger.setPrivateState(PeerVerification.audit(open.get(), new Pace(0, progress)));
                if (Repairs.lacksNothing(ledger)) {
                    new SetAsideLedgers(options.nodeOptions().storage(), channel).deleteRepaired(open.get());
                }
            }
            return Repairs.report(ledgers, channel, ledger);
        });
    }

    private Optional<RocksLedger> find(ChannelId channel) {
        return channels.open().find(channel).map(ServedChannel::ledger);
    }

    private RepairOutcome repair(ChannelId channel, RepairRequest request, Progress progress) throws IOException {
        Optional<RocksLedger> open =
                find(channel).filter(ledger -> !ledger.conditions().has(Condition.UNWRITABLE));
        if (open.isPresent()) {
            VerifiedLedger verified = verification.verify(open.get(), 0, progress);
            List<String> damage = verified.getDamageList();
            Chain chain = open.get().chain();
            if (damage.isEmpty()) {
                LedgerRepair.requireWhole(
                        Optional.of(verified.getArchive().getFault()).filter(fault -> !fault.isEmpty()));
                return RepairOutcome.intact(chain.first(), chain.height(), verified.getPrivateState());
            }
            // A damaged ledger that is still serving may not open again, so it is not closed for a repair that cannot
            // begin.
            Beginning beginning = Repairs.beginning(options, ledgers, channel, request);
            if (!damage.stream().allMatch(finding -> finding.startsWith(DatabaseFiles.CURRENT))) {
                requireBlocks(open.get(), beginning, progress);
            }
        }
        List<String> members = addresses.apply(channel);
        progress.announce(channel + " is closed during its repair; other channels go on");
        return channels.whileClosed(
                channel, () -> Repairs.closed(options, ledgers, channel, request, members, false, progress));
    }

    private static void requireBlocks(RocksLedger ledger, Beginning beginning, Progress progress) throws IOException {
        ServedBlocks blocks = ledger.blocks();
        if (blocks.binding().note().first() == 0 && beginning.equals(Beginning.GENESIS)) {
            Optional<String> obstacle = blocks.obstacle(progress);
            if (obstacle.isPresent()) {
                throw Beginning.needsArchive(ledger.channel(), obstacle.get());
            }
        } else if (blocks.first() > 0) {
            Beginning.requireLater(beginning, ledger.channel());
        }
    }

    /** Waits while gossip brings the newest blocks and the missing private data, and notes what has not come. */
    private void awaitTheRest(RocksLedger ledger, RepairedLedger.Builder result, long patience, Progress progress) {
        long formerHeight = Math.max(result.getFormerHeight(), ledger.preResetHeight());
        long deadline = System.nanoTime() + patience;
        long least = Long.MAX_VALUE;
        for (int idle = 0; ; idle++) {
            ledger.requireOpen();
            // The list is absent if peer.gossip.pvtData.enabled is false, and then no member is asked.
            Optional<MissingPrivateData> missing = reports.missingPrivateData(
                            ledger.channel(), idle % LOOKS_PER_REQUEST == 0, PrivateSalvage.MAX_LISTED)
                    .join();
            long sets = ledger.privateData().orElseThrow().missingCounts().stream()
                    .mapToLong(MissingCount::sets)
                    .sum();
            long height = ledger.chain().height();
            long blocks = Math.max(0, formerHeight - height);
            if (sets < least || (height > result.getHeight() && result.getHeight() < formerHeight)) {
                deadline = System.nanoTime() + patience;
                idle = 0;
            }
            least = Math.min(least, sets);
            result.setHeight(height).setFormerHeight(formerHeight).setMissingSets(sets);
            missing.ifPresent(listed -> result.clearMissing().addAllMissing(listed.getSetsList()));
            if ((blocks == 0 && (sets == 0 || missing.isEmpty())) || System.nanoTime() - deadline >= 0) {
                return;
            }
            progress.report(ledger.channel() + ": waiting for " + blocks + " blocks and " + sets
                    + " private write sets from other nodes");
            LockSupport.parkNanos(LOOK_NANOS);
        }
    }
}
