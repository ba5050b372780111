package dev.grapevine.peer.maintenance;

import static dev.grapevine.proto.metrics.LedgerMetrics.LEDGER_VERIFIED_TIMESTAMP_SECONDS;

import dev.grapevine.base.Printable;
import dev.grapevine.base.files.DurableDirectories;
import dev.grapevine.base.files.DurableFile;
import dev.grapevine.base.settings.LedgerKeys;
import dev.grapevine.ledger.audit.AuditPosition;
import dev.grapevine.ledger.audit.AuditText;
import dev.grapevine.ledger.audit.Pace;
import dev.grapevine.ledger.backup.PackageFiles;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.lifecycle.ActiveCondition;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.peer.config.LoadedOptions;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.PrivateStateAudit;
import dev.grapevine.proto.admin.VerifiedLedger;
import dev.grapevine.proto.admin.VerifyRequest;
import dev.grapevine.proto.admin.VerifyResult;
import dev.grapevine.services.NotJoinedException;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.ServedChannels;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks for damage in a peer's ledgers and packages, at an administrator's request and on the configured schedule. */
public final class PeerVerification {
    /** How often the schedule is looked at. The first look comes this long after the start, which so has the disk to itself. */
    static final Duration PERIOD = Duration.ofMinutes(10);

    /** A scheduled check records its position this often, and resumes there after a restart. */
    private static final Duration SAVE_PERIOD = Duration.ofMinutes(1);

    /** A scheduled check waits for the end of these conditions, during which the private state cannot be audited. */
    private static final List<Condition> UNSETTLED =
            List.of(Condition.VALIDATING, Condition.ROLLED_BACK, Condition.SCANNING, Condition.IMPORTING);

    private static final Logger log = LoggerFactory.getLogger(PeerVerification.class);

    private final ServedChannels channels;
    private final Path data;
    private final LoadedOptions options;
    private final Meters meters;
    private final Supplier<Instant> clock;

    /** The channels whose last check has found damage. */
    private final Set<ChannelId> confirmed = ConcurrentHashMap.newKeySet();

    public PeerVerification(ServedChannels channels, LoadedOptions options, Meters meters, Supplier<Instant> clock) {
        this.channels = channels;
        this.data = options.nodeOptions().storage();
        this.options = options;
        this.meters = meters;
        this.clock = clock;
    }

    /** Carries out a request on the calling thread. */
    VerifyResult run(VerifyRequest request, Progress progress) throws IOException {
        long rate = request.hasMebibytesPerSecond()
                ? request.getMebibytesPerSecond()
                : options.get(LedgerKeys.VERIFICATION_MEBIBYTES_PER_SECOND);
        Predicate<ChannelId> wanted =
                channel -> !request.hasChannel() || channel.name().equals(request.getChannel());
        VerifyResult.Builder result = VerifyResult.newBuilder();
        for (ActiveCondition closed : channels.lifecycles().with(Condition.CLOSED)) {
            if (wanted.test(closed.channel())) {
                result.addLedgersBuilder().setChannel(closed.channel().name()).addDamage("it " + closed.reason());
            }
        }
        for (ServedChannel channel : channels.all()) {
            if (wanted.test(channel.id())) {
                result.addLedgers(
                        request.getOnlyPrivateState()
                                ? VerifiedLedger.newBuilder()
                                        .setChannel(channel.id().name())
                                        .setPrivateState(audit(channel.ledger(), new Pace(rate << 20, progress)))
                                        .build()
                                : verify(channel.ledger(), rate, progress));
            }
        }
        if (request.hasChannel() && result.getLedgersCount() == 0) {
            throw new NotJoinedException(request.getChannel());
        }
        return result.addAllDamagedPackages(request.getOnlyPrivateState() ? List.of() : PackageFiles.damageIn(data))
                .build();
    }

    /** Compares the private values of an open ledger with their hashes. */
    static PrivateStateAudit audit(RocksLedger ledger, Pace pace) {
        if (ledger.conditions().has(Condition.IMPORTING)) {
            return PrivateStateAudit.newBuilder()
                    .setObstacle("the Go peer's private data is still being imported")
                    .build();
        }
        PrivateStateAudit audit = ledger.privateData()
                .orElseThrow()
                .audit(bytes -> pace.read(bytes, ledger.channel() + ": auditing the private state"));
        new AuditText(audit).logFaults(log, ledger.channel());
        return audit;
    }

    /** Checks an open ledger. The rate is in MiB a second, and 0 for no limit. */
    VerifiedLedger verify(RocksLedger ledger, long rate, Progress progress) throws IOException {
        return verify(ledger, rate, progress, AuditPosition.START, position -> {});
    }

    private VerifiedLedger verify(
            RocksLedger ledger, long rate, Progress progress, AuditPosition from, Consumer<AuditPosition> reached)
            throws IOException {
        long blocks = ledger.chain().height() - ledger.chain().first();
        Pace pace = new Pace(rate << 20, status -> {
            ledger.requireOpen();
            progress.report(status);
        });
        long height = ledger.chain().height();
        List<String> damage = ledger.audit().run(pace, from, from.archived() > 0 ? position -> {} : reached);
        VerifiedLedger.Builder verified = VerifiedLedger.newBuilder();
        if (damage.isEmpty()) {
            verified.setPrivateState(audit(ledger, pace));
            ledger.blocks()
                    .verify(from.archived(), progress, (next, bytes) -> {
                        reached.accept(new AuditPosition(0, height, next));
                        pace.read(
                                bytes,
                                ledger.channel() + ": checked " + next + " of "
                                        + ledger.chain().first() + " archived blocks");
                    })
                    .ifPresent(verified::setArchive);
        }
        log.info(
                "Verified a ledger: channel={} blocks={} bytesRead={} damage={}{}",
                ledger.channel(),
                blocks,
                pace.bytes(),
                damage.isEmpty() ? "none" : damage,
                verified.getArchive().getFault().isEmpty()
                        ? ""
                        : " archiveFault=" + verified.getArchive().getFault());
        if (damage.isEmpty()) {
            confirmed.remove(ledger.channel());
        } else {
            confirmed.add(ledger.channel());
        }
        Instant now = clock.get();
        publish(ledger.channel(), now);
        save(ledger.channel(), new VerificationRecord(Optional.of(now), AuditPosition.START));
        return verified.setChannel(ledger.channel().name())
                .setBlocks(blocks)
                .setBytes(pace.bytes())
                .addAllDamage(damage)
                .build();
    }

    /** Makes the next scheduled check of a closed ledger due at once, and from its beginning. */
    static void order(Path data, ChannelId channel) throws IOException {
        DurableDirectories.delete(LedgerFile.VERIFIED.in(data, channel));
    }

    /** Runs the checks that are due, unless checks are off. */
    public void verifyDue() {
        if (options.get(LedgerKeys.VERIFICATION_ENABLED)) {
            channels.all().forEach(channel -> verifyIfDue(channel.ledger()));
        }
    }

    private void verifyIfDue(RocksLedger ledger) {
        try {
            VerificationRecord earlier =
                    file(ledger.channel()).read().map(VerificationRecord::parse).orElse(VerificationRecord.NONE);
            Optional<Instant> last = earlier.completed();
            last.ifPresent(time -> publish(ledger.channel(), time));
            // A read may have met only a passing fault, which must not keep the peer unhealthy for a whole interval.
            boolean isSuspected = ledger.conditions().has(Condition.DAMAGED) && !confirmed.contains(ledger.channel());
            if (!isSuspected && UNSETTLED.stream().anyMatch(ledger.conditions()::has)) {
                return;
            }
            // A time in the future comes from a clock that was wrong.
            boolean isDue = last.filter(time -> Duration.between(time, clock.get())
                                    .abs()
                                    .compareTo(options.get(LedgerKeys.VERIFICATION_INTERVAL))
                            < 0)
                    .isEmpty();
            long rate = options.get(LedgerKeys.VERIFICATION_MEBIBYTES_PER_SECOND);
            if (isDue) {
                verify(ledger, rate, Progress.NONE, earlier.position(), saving(ledger.channel(), last));
            } else if (isSuspected) {
                // Its position is not saved, because the next scheduled check would skip what this one has read days
                // before.
                verify(ledger, rate, Progress.NONE);
            }
        } catch (IOException | RuntimeException e) {
            if (!ledger.isClosed()) {
                log.warn(
                        "Cannot verify a ledger; retrying: channel={} reason={}",
                        ledger.channel(),
                        Printable.reason(e));
            }
        }
    }

    private DurableFile file(ChannelId channel) {
        return new DurableFile(LedgerFile.VERIFIED.in(data, channel));
    }

    private Consumer<AuditPosition> saving(ChannelId channel, Optional<Instant> completed) {
        AtomicReference<Instant> saved = new AtomicReference<>(clock.get());
        return position -> {
            Instant now = clock.get();
            if (Duration.between(saved.get(), now).abs().compareTo(SAVE_PERIOD) >= 0) {
                saved.set(now);
                save(channel, new VerificationRecord(completed, position));
            }
        };
    }

    private void save(ChannelId channel, VerificationRecord record) {
        try {
            file(channel).replace(record.toBytes());
        } catch (IOException e) {
            log.warn("Cannot record the time of a verification: channel={} reason={}", channel, Printable.reason(e));
        }
    }

    private void publish(ChannelId channel, Instant time) {
        LEDGER_VERIFIED_TIMESTAMP_SECONDS.in(meters, channel.name()).set((double) time.getEpochSecond());
    }
}
