package dev.grapevine.replication.privdata;

import static dev.grapevine.proto.metrics.PrivateDataMetrics.PRIVDATA_MISSING;
import static dev.grapevine.proto.metrics.PrivateDataMetrics.PRIVDATA_MISSING_OLDEST_SECONDS;

import dev.grapevine.base.Printable;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.ledger.privatedata.MissingCount;
import dev.grapevine.ledger.privatedata.MissingSet;
import dev.grapevine.ledger.privatedata.PrivateLedger;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.admin.MissingCollection;
import dev.grapevine.proto.admin.MissingSetStatus;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Says which private data is missing, since when, who was asked and what they said: as gauges, in the log, and to whoever asks. */
public final class MissingReport {
    private static final Logger LOG = LoggerFactory.getLogger(MissingReport.class);
    private static final Duration PERIOD = Duration.ofSeconds(5);
    /** Most sets arrive within moments of their block, so the gauges follow a change only after this time. */
    private static final Duration SOON = Duration.ofMillis(100);

    private final PrivateDataContext context;
    private final PrivateLedger ledger;
    private final Wants wants;
    private final Alarm alarm;
    private final Map<Space, Meters.Gauge> gauges = new HashMap<>();
    private final Meters.Gauge oldest;
    private boolean stopped;
    private boolean warned;

    MissingReport(PrivateDataContext context, PrivateLedger ledger, Wants wants) {
        this.context = context;
        this.ledger = ledger;
        this.wants = wants;
        this.alarm = new Alarm(context.scheduler());
        this.oldest = PRIVDATA_MISSING_OLDEST_SECONDS.in(
                context.meters(), context.channel().name());
    }

    /** The missing sets have changed. */
    void updateSoon() {
        if (!stopped) {
            alarm.setAtLatest(SOON, this::update);
        }
    }

    private void update() {
        Map<Space, Long> counts = new HashMap<>();
        long age = 0;
        for (MissingCount shortage : ledger.missingCounts()) {

            Space collection = shortage.collection();
            counts.put(collection, shortage.outstanding());
            gauges.computeIfAbsent(
                    collection,
                    first -> PRIVDATA_MISSING.in(
                            context.meters(),
                            context.channel().name(),
                            collection.namespace().toStringUtf8(),
                            collection.collection().toStringUtf8()));
            age = Math.max(age, age(shortage));
        }
        gauges.forEach((collection, gauge) -> gauge.set((double) counts.getOrDefault(collection, 0L)));
        oldest.set((double) age);
        log(age, counts.values().stream().mapToLong(Long::longValue).sum());
        if (!counts.isEmpty()) {
            alarm.set(PERIOD, this::update);
        }
    }

    private void log(long age, long sets) {
        if (!warned && age >= Duration.ofMinutes(1).toSeconds()) {
            warned = true;
            LOG.warn(
                    "Private data is missing for over a minute: channel={} writeSets={}; 'grapevine ledger"
                            + " missing' lists them",
                    context.channel(),
                    sets);
        } else if (warned && sets == 0) {
            warned = false;
            LOG.info("No private data is missing any more: channel={}", context.channel());
        }
    }

    private long age(MissingCount shortage) {
        return shortage.outstanding() == 0
                ? 0
                : Math.max(
                        0,
                        Duration.between(shortage.since(), context.scheduler().wallTime())
                                .toSeconds());
    }

    List<MissingCollection> collections() {
        return ledger.missingCounts().stream()
                .map(shortage -> {
                    MissingCollection.Builder collection = MissingCollection.newBuilder()
                            .setChaincodeBytes(shortage.collection().namespace())
                            .setCollectionBytes(shortage.collection().collection())
                            .setSets(shortage.sets())
                            .setAccepted(shortage.accepted())
                            .setAge(age(shortage));
                    wants.all().stream()
                            .filter(want ->
                                    want.committed && want.id().collection().equals(shortage.collection()))
                            .findFirst()
                            .ifPresent(want -> collection.setOldest(status(want.set)));
                    return collection.build();
                })
                .toList();
    }

    MissingSetStatus status(MissingSet set) {
        SetId name = set.id();
        MissingSetStatus.Builder status = MissingSetStatus.newBuilder()
                .setChaincodeBytes(name.collection().namespace())
                .setCollectionBytes(name.collection().collection())
                .setBlock(name.block())
                .setTransaction(name.place().transaction())
                .setTransactionIdBytes(set.transaction())
                .setSince(set.since().getEpochSecond());
        Want want = wants.get(name);
        if (want != null) {
            status.setUnobtainable(want.unobtainable);
            want.replies.forEach((peer, reply) ->
                    status.addRepliesBuilder().setPeer(peer.endpoint()).setReply(reply.text));
        }
        return status.build();
    }

    /** Says in words who was asked for a set and what they said. */
    public static String replies(MissingSetStatus set) {
        if (set.getUnobtainable()) {
            return "unobtainable: this peer's certificate does not satisfy the collection's member policy";
        }
        return set.getRepliesCount() == 0
                ? "nobody asked yet"
                : set.getRepliesList().stream()
                        .map(reply -> Printable.of(reply.getPeer()) + ": " + reply.getReply())
                        .collect(Collectors.joining(", "));
    }

    void stop() {
        stopped = true;
        alarm.cancel();
        gauges.values().forEach(gauge -> gauge.set(0));
        oldest.set(0);
    }
}
