package dev.grapevine.data;

import static dev.grapevine.proto.metrics.GossipMetrics.GOSSIP_DATA_ADOPTED;

import com.google.protobuf.ByteString;
import dev.grapevine.base.GoDuration;
import dev.grapevine.base.time.Pending;
import dev.grapevine.crypto.ValidIdentity;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.extension.DataContent;
import dev.grapevine.proto.extension.DataEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Signs this member's new writes, and held entries again, within the limits of the scope. */
final class Author {
    /** The entries of other members may fill the quota this many times. That leaves room for new writes below the limit of other members. */
    private static final double INHERITED_QUOTA = 1.5;

    private final Scope scope;
    private final Duration lifetime;
    private final DataPorts ports;
    private final SigningIdentity self;
    private final Intake intake;
    private final EntryStore store;
    private final Meters.Counter adopted;
    private final Version clock = new Version();
    private final OwnEvents events = new OwnEvents(this::isOfThisMember);
    /** Whether the scope accepts the signatures of this member's key, which is in memory. A token's signatures are always verified. */
    private boolean isKeyAccepted;

    Author(Scope scope, DataLimits limits, DataPorts ports, Intake intake, EntryStore store) {
        this.scope = scope;
        this.lifetime = limits.lifetime();
        this.ports = ports;
        this.self = ports.self();
        this.intake = intake;
        this.store = store;
        this.adopted = GOSSIP_DATA_ADOPTED.in(ports.meters(), scope.name());
        store.addListener(events);
    }

    /** Whether this member has signed an entry, with any of its certificates. */
    boolean isOfThisMember(Entry entry) {
        return ports.peers()
                .identityOf(self.pkiId())
                .map(intake::memberOf)
                .filter(entry.member()::equals)
                .isPresent();
    }

    /** Has the next signature verified, because certificates or policies may have changed. */
    void revalidate() {
        isKeyAccepted = false;
    }

    /** Our next entries are later than this. */
    void seen(Entry entry) {
        clock.seen(entry.version());
    }

    Pending<Verdict<Entry>> write(Statement statement) {
        Instant now = ports.scheduler().wallTime();
        Slot slot = store.get(statement.collection(), statement.key());
        long replaced = slot.version();
        if (Version.isAhead(replaced, now)) {
            return Pending.ready(
                    ports.scheduler(),
                    Verdict.rejected(
                            "entry-of-the-future",
                            "this node's clock has been set back: it says " + now + ", but " + statement.collection()
                                    + "/" + statement.key() + " was written at " + Version.timeOf(replaced)
                                    + ". That value would override this write, so the key cannot be changed before that time"));
        }
        DataContent.Builder content = DataContent.newBuilder()
                .setScope(scope.name())
                .setName(statement.collection())
                .setKey(statement.key())
                .setWriter(self.pkiId().bytes())
                .setVersion(clock.next(replaced, now));
        statement.value().ifPresent(content::setValue);
        Instant until = statement.timeToLive().map(now::plus).orElse(Instant.MAX);
        statement.timeToLive().ifPresent(any -> content.setUntil(until.toEpochMilli()));
        content.addAllOverruled(statement.overruled().toNumbers());
        Reading reading = Reading.of(statement.collection());
        if (reading == Reading.EVENT && statement.timeToLive().isPresent() && until.isAfter(latestEnd(now))) {
            return Pending.ready(
                    ports.scheduler(),
                    Verdict.rejected(
                            "late-end",
                            "the event's TTL ends at " + until + ", but an event can last only "
                                    + GoDuration.text(lifetime)
                                    + ", and no longer than its publisher's certificate; choose a TTL that ends by "
                                    + latestEnd(now)));
        }
        if (reading.hasDeletions()) {
            content.setSerial(store.retired()
                    .nextSerial(statement.collection(), ports.scheduler().random()));
        }
        content.setPredecessor(events.predecessorOf(statement, content.getVersion(), now));
        return sign(content, endOf(statement, slot, until, now), now, reading == Reading.RETIRED ? 2 : 1);
    }

    /** An event is signed only once, so it cannot outlast that signature. {@link #sign} reports an expired certificate. */
    private Instant latestEnd(Instant now) {
        return ports.peers()
                .identityOf(self.pkiId())
                .map(ValidIdentity::notAfter)
                .filter(now::isBefore)
                .map(expiry -> earlier(expiry, now.plus(lifetime)))
                .orElse(now.plus(lifetime));
    }

    /** A write's signature outlasts the entries that it hides, so that they do not return when its TTL ends. */
    private Instant endOf(Statement statement, Slot slot, Instant until, Instant now) {
        if (Reading.of(statement.collection()) == Reading.EVENT) {
            Instant last = slot.entries().stream().map(Entry::end).reduce(until, Author::later);
            return earlier(last, now.plus(lifetime));
        }
        boolean hides = statement.value().isEmpty()
                || (!slot.entries().isEmpty() && statement.timeToLive().isPresent());
        return hides ? now.plus(lifetime.multipliedBy(2)) : earlier(until, now.plus(lifetime));
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }

    private Pending<Verdict<Entry>> sign(DataContent.Builder content, Instant end, Instant now, double quota) {
        Optional<ValidIdentity> identity = ports.peers().identityOf(self.pkiId());
        if (identity.isEmpty() || identity.get().notAfter().isBefore(now)) {
            return Pending.ready(
                    ports.scheduler(),
                    Verdict.rejected("expired-identity", "this node's certificate is no longer valid"));
        }
        DataContent ended = content.setEnd(
                        earlier(end, identity.get().notAfter()).toEpochMilli())
                .build();
        Optional<Rejection> fault = intake.faultOf(ended, now);
        if (fault.isPresent()) {
            return Pending.ready(ports.scheduler(), Verdict.rejected(fault.get()));
        }
        ByteString bytes = ended.toByteString();
        return Pending.of(ports.scheduler(), self.signAsync(UnverifiedEntry.signedBytes(bytes), false))
                .map(signature -> check(bytes, signature, identity.get(), quota));
    }

    private Verdict<Entry> check(ByteString content, ByteString signature, ValidIdentity identity, double quota) {
        UnverifiedEntry claim = UnverifiedEntry.of(DataEntry.newBuilder()
                        .setContent(content)
                        .setSignature(signature)
                        .build())
                .value();
        Optional<Rejection> fault = isKeyAccepted
                        && intake.mayWrite(
                                identity.serialized(), claim.content().getName())
                ? Optional.empty()
                : intake.faultOf(claim, identity, ports.crypto());
        isKeyAccepted = fault.isEmpty() && self.remoteKey().isEmpty();
        return fault.or(() -> store.lackOfRoom(claim, quota).map(this::withCause))
                .<Verdict<Entry>>map(Verdict::rejected)
                .orElseGet(() -> Verdict.accepted(intake.entry(claim, identity)));
    }

    /** Deletions free no room while a write is dated in the future, because {@link Retirement} cannot publish them. */
    private Rejection withCause(Rejection full) {
        return Version.isAhead(store.latestVersion(), ports.scheduler().wallTime())
                ? new Rejection(
                        full.reason(),
                        "this node's clock has been set back, and it holds a write dated "
                                + Version.timeOf(store.latestVersion())
                                + ". Until then, deleted entries take up room for as long as their tombstones last; "
                                + full.detail())
                : full;
    }

    /** Signs a held write again. Its version, origin and serial number stay, so readers see no change. */
    Pending<Verdict<Entry>> signAgain(Entry entry, Instant end, boolean isOfThisMember) {
        DataContent.Builder content = entry.claim().content().toBuilder();
        double quota = isOfThisMember ? 2 : INHERITED_QUOTA;
        if (!entry.writer().equals(self.pkiId())) {
            if (store.exceedsQuota(self.pkiId(), quota, entry.size())) {
                return Pending.ready(
                        ports.scheduler(),
                        Verdict.rejected(EntryStore.WRITER_FULL, "this member has no room for the entry"));
            }
            content.setWriter(self.pkiId().bytes()).setOrigin(entry.origin()).setHandovers(content.getHandovers() + 1);
            adopted.increment();
        }
        return sign(content, end, ports.scheduler().wallTime(), quota);
    }

    /** Indexes this member's events in a store by their versions, including those that have come back from an earlier run. */
    private static final class OwnEvents implements EntryStore.Listener {
        private final Predicate<Entry> isOfThisMember;
        private final Map<String, NavigableMap<Long, Entry>> collections = new HashMap<>();

        OwnEvents(Predicate<Entry> isOfThisMember) {
            this.isOfThisMember = isOfThisMember;
        }

        @Override
        public void changed(String collection, String key, Slot before, Slot after) {
            if (Reading.of(collection) == Reading.EVENT) {
                NavigableMap<Long, Entry> events = collections.computeIfAbsent(collection, first -> new TreeMap<>());
                before.entries().forEach(event -> events.remove(event.version(), event));
                List<Entry> own =
                        after.entries().stream().filter(isOfThisMember).toList();
                own.forEach(event -> events.put(event.version(), event));
                if (events.isEmpty()) {
                    collections.remove(collection);
                }
            }
        }

        /** Returns the version that a new event follows, or 0. Listeners must not wait for an event that has expired, or that the new one replaces. */
        long predecessorOf(Statement statement, long version, Instant now) {
            NavigableMap<Long, Entry> events =
                    collections.getOrDefault(statement.collection(), Collections.emptyNavigableMap());
            for (Entry event : events.headMap(version, false).descendingMap().values()) {
                if (!event.key().equals(statement.key()) && event.value(now).isPresent()) {
                    return event.version();
                }
            }
            return 0;
        }
    }
}
