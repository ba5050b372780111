package dev.grapevine.data;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.ValidIdentity;
import dev.grapevine.proto.PkiId;
import java.time.Instant;
import java.util.Optional;

/** A statement of one peer under one key; its signature is good. Immutable. */
public final class Entry {
    private final UnverifiedEntry claim;
    private final ValidIdentity identity;
    private final String member;

    /** Only for whoever has checked the signature, or made it. */
    Entry(UnverifiedEntry claim, ValidIdentity identity, String member) {
        this.member = member;
        this.claim = claim;
        this.identity = identity;
    }

    /** The collection it belongs to, after the way it is read: {@code map/routes}. */
    public String collection() {
        return claim.content().getName();
    }

    public String key() {
        return claim.content().getKey();
    }

    public PkiId writer() {
        return claim.writer();
    }

    /**
     * The peer that made the statement first: the first eight bytes of its PKI-ID. This is the writer, unless the writer has taken over the entry
     * of a peer that is gone.
     */
    long origin() {
        return claim.origin();
    }

    /** The writer's organisation and name, which stay when its certificate is renewed. */
    public String member() {
        return member;
    }

    Reading reading() {
        return claim.reading();
    }

    /** The writer's identity. */
    public ValidIdentity identity() {
        return identity;
    }

    /** Later is larger; see {@link #time()}. */
    public long version() {
        return claim.content().getVersion();
    }

    /** Whether this entry has the content of the other one, with a later end or from a writer that has taken the entry over. */
    public boolean repeats(Entry other) {
        return version() == other.version() && origin() == other.origin();
    }

    /** Identifies the write in its scope, whoever has signed it. */
    public String id() {
        return "%016x-%016x".formatted(version(), origin());
    }

    /** The version of the event that its publisher has published before this one, or 0. */
    public long predecessor() {
        return claim.content().getPredecessor();
    }

    /** When it was written, by the writer's clock, or a little later. */
    public Instant time() {
        return Version.timeOf(version());
    }

    /** The value that was written, whether its time to live is over or not; empty for a deletion. */
    public Optional<ByteString> written() {
        return claim.content().hasValue() ? Optional.of(claim.content().getValue()) : Optional.empty();
    }

    /** The value; empty if it is deleted, or its own time to live is over. */
    public Optional<ByteString> value(Instant now) {
        return written().filter(value -> now.isBefore(until()));
    }

    /** The versions of other writers that this entry overrules. */
    VersionVector overruled() {
        return VersionVector.of(claim.content().getOverruledList());
    }

    /** From when on the value counts as deleted. */
    public Instant until() {
        long until = claim.content().getUntil();
        return until == 0 ? Instant.MAX : Instant.ofEpochMilli(until);
    }

    /** When the signature lapses. */
    Instant end() {
        return Instant.ofEpochMilli(claim.content().getEnd());
    }

    /** Its name among peers. */
    public long name() {
        return claim.name();
    }

    int size() {
        return claim.size();
    }

    UnverifiedEntry claim() {
        return claim;
    }

    @Override
    public String toString() {
        return collection() + "/" + key() + " of " + writer();
    }
}
