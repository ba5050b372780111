package dev.grapevine.data;

import com.google.protobuf.ByteString;
import dev.grapevine.base.GoDuration;
import dev.grapevine.crypto.MessageCrypto;
import dev.grapevine.crypto.ValidIdentity;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.extension.DataContent;
import dev.grapevine.proto.extension.DataEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Judges entries of one scope: their form on the loop, their signatures on a worker. Every peer does so, whichever peer sent the entries.
 */
final class Intake {
    private static final Duration CLOCKS_DIFFER = Version.TOLERANCE;
    private static final int CACHED_NAMES = 10_000;

    private final Logger log = LoggerFactory.getLogger(Intake.class);
    private final Scope scope;
    private final DataLimits limits;
    private final DataPorts ports;
    private final Map<PkiId, String> members = new ConcurrentHashMap<>();

    Intake(Scope scope, DataLimits limits, DataPorts ports) {
        this.scope = scope;
        this.limits = limits;
        this.ports = ports;
    }

    /** Why no writer of the scope may write this content; empty if the content is well-formed and has not ended. */
    Optional<Rejection> faultOf(DataContent content, Instant now) {
        if (!content.getScope().equals(scope.name())) {
            return fault(
                    "foreign-entry", "an entry of scope '" + content.getScope() + "' was sent with those of " + scope);
        }
        if (content.getNameBytes().size() > limits.keyBytes()
                || content.getKeyBytes().size() > limits.keyBytes()) {
            return fault("oversized-key", "a name or key may have at most " + limits.keyBytes() + " bytes");
        }
        if (content.getValue().size() > limits.valueBytes()) {
            return fault(
                    "oversized-value",
                    content.getValue().size() + " bytes exceed the value size limit of " + limits.valueBytes()
                            + "; share the data's location and hash instead");
        }
        if (Version.isAhead(content.getVersion(), now)) {
            return fault(
                    "entry-of-the-future",
                    "the entry is dated " + Version.timeOf(content.getVersion()) + ", but this node's clock says "
                            + now);
        }
        Instant end = Instant.ofEpochMilli(content.getEnd());
        return endsTooLate(end, now)
                ? fault(
                        "late-end",
                        "the entry expires too late, at " + end + "; the longest TTL is "
                                + GoDuration.text(limits.lifetime()) + ", and twice that for a tombstone")
                : Optional.empty();
    }

    /** Whether members with this time refuse a signature with such an end. */
    boolean endsTooLate(Instant end, Instant now) {
        return end.isAfter(now.plus(limits.lifetime().multipliedBy(2)).plus(CLOCKS_DIFFER));
    }

    private static Optional<Rejection> fault(String reason, String detail) {
        return Optional.of(new Rejection(reason, detail));
    }

    /** Parses a peer's entries and leaves out the malformed ones. */
    List<UnverifiedEntry> read(List<DataEntry> entries, PkiId from) {
        Instant now = ports.scheduler().wallTime();
        List<UnverifiedEntry> claims = new ArrayList<>();
        for (DataEntry entry : entries) {
            var claim = UnverifiedEntry.of(entry);
            Optional<Rejection> fault =
                    claim.isAccepted() ? faultOf(claim.value().content(), now) : Optional.of(claim.rejection());
            fault.ifPresent(why -> ports.rejections().report(from, why));
            if (!claim.isAccepted()) {
                // Nobody honest sends or passes on such a thing, and there may be thousands.
                break;
            }
            if (fault.isEmpty() && now.toEpochMilli() < claim.value().content().getEnd()) {
                claims.add(claim.value());
            }
        }
        return claims;
    }

    /** Makes the entry of a claim that has been checked. Safe from any thread. */
    Entry entry(UnverifiedEntry claim, ValidIdentity writer) {
        return new Entry(claim, writer, memberOf(writer));
    }

    String memberOf(ValidIdentity identity) {
        if (members.size() > CACHED_NAMES) {
            members.clear();
        }
        return members.computeIfAbsent(
                identity.pkiId(), unknown -> ports.peers().memberOf(identity));
    }

    /** Whether the write rules let an identity write a collection. */
    boolean mayWrite(ByteString identity, String collection) {
        SignaturePolicy rule = ports.rules().policies().get(RetiredWrites.governing(collection));
        return rule == null || ports.crypto().satisfies(identity, rule);
    }

    /**
     * Checks signatures.
     *
     * @param identities that came along
     * @param release run on the loop when the checks are done
     * @param done told then of those that are good
     */
    void verify(
            List<UnverifiedEntry> claims,
            List<ByteString> identities,
            PkiId from,
            Runnable release,
            Consumer<List<Entry>> done) {
        if (claims.isEmpty()) {
            release.run();
            done.accept(List.of());
            return;
        }
        Map<PkiId, ValidIdentity> writers = new HashMap<>();
        claims.forEach(claim ->
                ports.peers().identityOf(claim.writer()).ifPresent(known -> writers.put(claim.writer(), known)));
        MessageCrypto crypto = ports.crypto();
        ports.workers()
                .submit(
                        () -> {
                            identities.forEach(each -> crypto.validate(each)
                                    .accepted()
                                    .ifPresent(valid -> writers.putIfAbsent(valid.pkiId(), valid)));
                            return check(claims, writers, crypto);
                        },
                        (checked, failure) -> {
                            release.run();
                            if (checked == null) {
                                // Peers that hold the entries will name them again.
                                log.warn("Could not verify shared data entries: sender={}", from, failure);
                                return;
                            }
                            checked.faults.forEach(why -> ports.rejections().report(from, why));
                            done.accept(checked.good);
                        });
    }

    private record Checked(List<Entry> good, List<Rejection> faults) {}

    private Checked check(List<UnverifiedEntry> claims, Map<PkiId, ValidIdentity> writers, MessageCrypto crypto) {
        Checked checked = new Checked(new ArrayList<>(), new ArrayList<>());
        for (UnverifiedEntry claim : claims) {
            ValidIdentity writer = writers.get(claim.writer());
            // Without the writer's certificate no peer is to blame: the peer that is asked for the entry sends the
            // certificate along.
            if (writer != null) {
                Optional<Rejection> fault = faultOf(claim, writer, crypto);
                fault.ifPresent(checked.faults::add);
                if (fault.isEmpty()) {
                    checked.good.add(entry(claim, writer));
                }
            }
        }
        return checked;
    }

    /** Why a writer may not say this. Takes a signature check. */
    Optional<Rejection> faultOf(UnverifiedEntry claim, ValidIdentity writer, MessageCrypto crypto) {
        Optional<MspId> organisation = scope.organisation();
        if (organisation.isPresent() && !organisation.get().equals(writer.mspId())) {
            return fault("foreign-writer", writer.mspId() + " may not write in the scope " + scope);
        }
        if (writer.notAfter().isBefore(Instant.ofEpochMilli(claim.content().getEnd()))) {
            return fault(
                    "late-end", "the entry outlives its writer's certificate, which expires at " + writer.notAfter());
        }
        ByteString signed = UnverifiedEntry.signedBytes(claim.signed().getContent());
        ByteString signature = claim.signed().getSignature();
        boolean isSigned = scope.channel()
                .map(channel -> crypto.verifyByChannel(channel, writer.serialized(), signature, signed))
                .orElseGet(() -> crypto.verify(writer.serialized(), signature, signed));
        if (!isSigned) {
            return fault(
                    "bad-entry-signature",
                    "the entry is not signed by " + claim.writer() + ", or that member may not write in " + scope);
        }
        return mayWrite(writer.serialized(), claim.content().getName())
                ? Optional.empty()
                : fault(
                        "forbidden-writer",
                        claim.writer() + " may not write " + claim.content().getName());
    }
}
