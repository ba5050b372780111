package dev.grapevine.peer.maintenance;

import dev.grapevine.base.Printable;
import dev.grapevine.base.time.Completions;
import dev.grapevine.ledger.backup.BackupDirectory;
import dev.grapevine.ledger.backup.PurgedBackups;
import dev.grapevine.ledger.backup.UnfinishedBackup;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.privatedata.OldCopies;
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
        UnfinishedBackup backup =
                new UnfinishedBackup(data, new BackupDirectory(LedgerSettings.backups(data, options.settings())));
        Function<ChannelId, Optional<RocksLedger>> open =
                name -> channels.find(name).map(ServedChannel::ledger);
        GoPeerErasure goPeer = new GoPeerErasure(data, channel, open);
        return purges -> {
            Optional<String> setAside =
                    new SetAsideLedgers(data, channel).erase(open.apply(channel), purges.isRequested());
            Optional<String> running = purges.isRepeated() ? Optional.empty() : backup.erase();
            return goPeer.erase(purges).or(() -> setAside).or(() -> running);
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
        for (ChannelId channel : wanted) {
            Optional<ServedChannel> open = channels.find(channel);
            ErasureStatus status = open.isPresent()
                    ? erase(open.get().ledger(), progress)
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

    private static ErasureStatus erase(RocksLedger ledger, Progress progress) throws IOException {
        CompletableFuture<ErasureStatus> erasure =
                ledger.privateData().orElseThrow().erasure().request();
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
