package dev.grapevine.peer.maintenance;

import dev.grapevine.base.Printable;
import dev.grapevine.base.time.Completions;
import dev.grapevine.ledger.backup.BackupDirectory;
import dev.grapevine.ledger.backup.PurgedBackups;
import dev.grapevine.ledger.backup.UnfinishedBackup;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.privatedata.OldCopies;
import dev.grapevine.ledger.privatedata.OldCopies.Order;
import dev.grapevine.ledger.privatedata.OldCopies.Remaining;
import dev.grapevine.ledger.repair.SetAsideLedgers;
import dev.grapevine.migration.takeover.GoPeerErasure;
import dev.grapevine.peer.config.LedgerSettings;
import dev.grapevine.peer.config.LoadedOptions;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.EraseRequest;
import dev.grapevine.proto.admin.EraseResult;
import dev.grapevine.proto.admin.ErasureStatus;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.ServedChannels;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Stream;

/** Erases purged private data from a running peer's directory. */
public record Erasures(ServedChannels channels, LedgerDirectory ledgers, BackupDirectory backups) {
    private static final long REPORT_MILLIS = 200;

    /** Returns the files beside a channel's ledger that its erasures must reach. */
    public static OldCopies oldCopies(LoadedOptions options, ChannelId channel, ServedChannels channels) {
        Path data = options.nodeOptions().storage();
        return oldCopies(
                data,
                new BackupDirectory(LedgerSettings.backups(data, options.settings())),
                channel,
                name -> channels.find(name).map(ServedChannel::ledger));
    }

    static OldCopies oldCopies(
            Path data, BackupDirectory backups, ChannelId channel, Function<ChannelId, Optional<RocksLedger>> open) {
        return purges -> {
            Remaining remaining = new SetAsideLedgers(data, channel)
                    .erase(open.apply(channel), purges)
                    .and(new GoPeerErasure(data, channel, open).erase(purges));
            Optional<String> running =
                    purges.isRepeated() ? Optional.empty() : new UnfinishedBackup(data, backups).erase();
            return running.map(obstacle -> remaining.and(Remaining.because(obstacle, true)))
                    .orElse(remaining);
        };
    }

    /** Carries out an administrator's request on the calling thread. A cancelled erasure goes on in the background. */
    EraseResult run(EraseRequest request, Progress progress) throws IOException {
        EraseResult.Builder result =
                EraseResult.newBuilder().setBackupDirectory(backups.root().toString());
        List<ChannelId> wanted = request.hasChannel()
                ? List.of(channels.require(request.getChannel()).id())
                : Stream.concat(ledgers.joined().stream(), ledgers.left().stream())
                        .sorted()
                        .toList();
        Order order = request.getAcceptLoss() ? Order.LOSS_ACCEPTED : Order.REQUESTED;
        for (ChannelId channel : wanted) {
            Optional<ServedChannel> open = channels.find(channel);
            ErasureStatus status = open.isPresent()
                    ? erase(open.get().ledger(), order, progress)
                    : ErasureStatus.newBuilder()
                            .setObstacle(
                                    "its ledger is not open, as in a channel that is left or paused; resume or join the channel")
                            .build();
            result.addLedgersBuilder()
                    .setChannel(channel.name())
                    .setStatus(status)
                    .addAllBackups(new PurgedBackups(backups).holding(channel, status.getPurgedHeight()));
        }
        return result.build();
    }

    private static ErasureStatus erase(RocksLedger ledger, Order order, Progress progress) throws IOException {
        CompletableFuture<ErasureStatus> erasure =
                ledger.privateData().orElseThrow().erasure().request(order);
        while (true) {
            progress.report("erasing in channel " + ledger.channel());
            ledger.requireOpen();
            try {
                return erasure.get(REPORT_MILLIS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException unfinished) {
                // The next report ends the wait if the operation has been cancelled.
            } catch (ExecutionException e) {
                throw new IOException(Printable.reason(Completions.cause(e)) + ", so the erasure has failed", e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("the wait for the erasure was interrupted");
            }
        }
    }
}
