package dev.grapevine.data;

import static dev.grapevine.proto.metrics.GossipMetrics.GOSSIP_DATA_ADOPTED;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.SigningIdentity;
import dev.grapevine.crypto.ValidIdentity;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.extension.DataContent;
import dev.grapevine.proto.extension.DataEntry;
import dev.grapevine.proto.time.Pending;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Writes our own entries, within the limits of the scope, and signs them again before they end.
 *
 * <p>An entry that must hide older values lives twice as long as those values can. A replaced value is never signed again, so all its
 * copies have ended when the deletion ends.
 */
final class Author {
    private static final int RENEWED_AT_ONCE = 100;
    private static final int PARTS_OF_A_LIFE = 3;

    private final Scope scope;
    private final Duration lifetime;
    private final DataPorts ports;
    private final SigningIdentity self;
    private final Intake intake;
    private final EntryStore store;
    private final Meters.Counter adopted;
    private final Version clock = new Version();

    Author(Scope scope, DataLimits limits, DataPorts ports, Intake intake, EntryStore store) {
        this.scope = scope;
        this.lifetime = limits.lifetime();
        this.ports = ports;
        this.self = ports.self();
        this.intake = intake;
        this.store = store;
        this.adopted = GOSSIP_DATA_ADOPTED.in(ports.meters(), scope.name());
    }

    /** Our next entries are later than this. */
    void seen(Entry entry) {
        clock.seen(entry.version());
    }

    Pending<Verdict<Entry>> write(Statement statement) {
        Instant now = ports.scheduler().wallTime();
        long replaced = store.get(statement.collection(), statement.key()).version();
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
        boolean isHeld =
                !store.get(statement.collection(), statement.key()).entries().isEmpty();
        boolean hides = Reading.of(statement.collection()).hidesOlder()
                && (statement.value().isEmpty()
                        || (isHeld && statement.timeToLive().isPresent()));
        Instant end = hides ? now.plus(lifetime.multipliedBy(2)) : earlier(until, now.plus(lifetime));
        return sign(content, end, now);
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }

    private Pending<Verdict<Entry>> sign(DataContent.Builder content, Instant end, Instant now) {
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
                .map(signature -> check(bytes, signature, identity.get()));
    }

    private Verdict<Entry> check(ByteString content, ByteString signature, ValidIdentity identity) {
        UnverifiedEntry claim = UnverifiedEntry.of(DataEntry.newBuilder()
                        .setContent(content)
                        .setSignature(signature)
                        .build())
                .value();
        return intake.faultOf(claim, identity, ports.crypto())
                .or(() -> store.lackOfRoom(claim, 1))
                .<Verdict<Entry>>map(Verdict::rejected)
                .orElseGet(() -> Verdict.accepted(new Entry(claim, identity)));
    }

    /** Entries of ours, and those that we inherit, that would end soon although they are still true: with a later end, some at a time. */
    List<Pending<Verdict<Entry>>> renewed() {
        Instant now = ports.scheduler().wallTime();
        Successors heirs = new Successors(scope, ports);
        List<Pending<Verdict<Entry>>> renewed = new ArrayList<>();
        for (Entry entry : store.endingBefore(now.plus(lifetime.dividedBy(PARTS_OF_A_LIFE)))) {
            if (isToStay(entry, now)
                    && renewed.size() < RENEWED_AT_ONCE
                    && (isOurs(entry) || inherits(heirs, entry, now))) {
                Instant end = earlier(entry.until(), now.plus(lifetime));
                DataContent.Builder content = entry.claim().content().toBuilder();
                if (!isOurs(entry)) {
                    content.setWriter(self.pkiId().bytes()).setOrigin(entry.origin());
                    adopted.increment();
                }
                Pending<Verdict<Entry>> signed = sign(content, end, now);
                if (!isRefused(signed)) {
                    renewed.add(signed);
                }
            }
        }
        return renewed;
    }

    /** Entries that are refused at once must not use up the turn of the others. */
    private static boolean isRefused(Pending<Verdict<Entry>> signed) {
        return signed.result().filter(verdict -> !verdict.isAccepted()).isPresent();
    }

    private boolean isOurs(Entry entry) {
        return entry.writer().equals(self.pkiId());
    }

    private boolean isToStay(Entry entry, Instant now) {
        return entry.value(now).isPresent()
                && entry.end().isBefore(entry.until())
                && isInForce(entry, store.get(entry.collection(), entry.key()));
    }

    private static boolean isInForce(Entry entry, Slot slot) {
        return Reading.of(entry.collection()).isInForce(entry, slot);
    }

    /** Whether its writer has not signed it again in time, is gone, and it falls to us. What we say there ourselves stays. */
    private boolean inherits(Successors heirs, Entry entry, Instant now) {
        Slot slot = store.get(entry.collection(), entry.key());
        return Reading.of(entry.collection()).isInherited()
                && entry.end().isBefore(now.plus(lifetime.dividedBy(2 * PARTS_OF_A_LIFE)))
                && slot.of(self.pkiId())
                        .filter(own -> own.version() >= entry.version() || isInForce(own, slot))
                        .isEmpty()
                && heirs.areWe(entry);
    }
}
