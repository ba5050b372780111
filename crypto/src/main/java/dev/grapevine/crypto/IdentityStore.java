package dev.grapevine.crypto;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Shares;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PayloadVerifier;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The identities of the peers we deal with, by PKI-ID (Fabric's identity mapper). Passive: it has no timers, time is an
 * argument, and what it removes it returns, for the caller to close links and forget. On the node's loop only, except where
 * it is said.
 */
public final class IdentityStore {
    /** Identities that were not looked up in this time are removed, our own excepted. */
    public static final Duration UNUSED_AFTER = Duration.ofHours(1);

    /**
     * Longest serialised identity that is looked at, in bytes. A certificate with an RSA key of 4096 bits and fifty names has 4 KiB; what
     * it costs to read one grows with its names.
     */
    public static final int MAX_IDENTITY_BYTES = 16 * 1024;

    private final MessageCrypto crypto;
    private final PkiId self;
    private final Shares<MspId> shares;
    private final Map<PkiId, Entry> entries = new HashMap<>();

    private static final class Entry {
        private ValidIdentity identity;
        private Instant lastUse;
        private final int places;

        Entry(ValidIdentity identity, Instant lastUse) {
            this.identity = identity;
            this.places = Shares.places(identity.serialized().size());
            this.lastUse = lastUse;
        }
    }

    /**
     * @param self our own identity, which is never removed for non-use
     * @param capacity the {@linkplain Shares#places places} for identities, which the organisations share; further identities are refused
     * @throws IllegalArgumentException if our own identity is not valid or has expired
     */
    public IdentityStore(MessageCrypto crypto, SigningIdentity self, int capacity, Instant now) {
        this.crypto = crypto;
        this.self = self.pkiId();
        this.shares = new Shares<>(capacity);
        Verdict<ValidIdentity> own = put(self.pkiId(), self.serialized(), now);
        if (!own.isAccepted()) {
            throw new IllegalArgumentException("this node's own identity is not valid: " + own.rejection());
        }
    }

    /**
     * Takes an identity: valid under an MSP we know, not expired, and belonging to the PKI-ID. One that is held already is
     * accepted without looking again.
     */
    public Verdict<ValidIdentity> put(PkiId pkiId, ByteString identity, Instant now) {
        Entry held = entries.get(pkiId);
        if (held != null && held.identity.serialized().equals(identity)) {
            held.lastUse = now;
            return Verdict.accepted(held.identity);
        }
        Verdict<ValidIdentity> verdict = examine(pkiId, identity, now);
        if (verdict.isAccepted() && held == null) {
            MspId organisation = verdict.value().mspId();
            Entry entry = new Entry(verdict.value(), now);
            if (!shares.hasRoomFor(organisation, entry.places)) {
                return Verdict.rejected(
                        "too-many-identities", organisation + " has used up its quota of the identity table");
            }
            shares.enter(organisation, entry.places);
            entries.put(pkiId, entry);
        }
        return verdict;
    }

    /**
     * Judges an identity as {@link #put} does, without taking it. Safe from any thread: who has proven nothing may not cost the loop
     * anything, so a worker looks first, and {@code put} finds what it found.
     */
    public Verdict<ValidIdentity> examine(PkiId pkiId, ByteString identity, Instant now) {
        return identity.size() > MAX_IDENTITY_BYTES
                ? Verdict.rejected(
                        "oversized-identity",
                        identity.size() + " bytes exceed the identity size limit of " + MAX_IDENTITY_BYTES)
                : crypto.validate(identity).then(valid -> check(valid, pkiId, now));
    }

    private static Verdict<ValidIdentity> check(ValidIdentity valid, PkiId pkiId, Instant now) {
        if (!valid.pkiId().equals(pkiId)) {
            return Verdict.rejected("pki-id-mismatch", "the identity's PKI-ID is " + valid.pkiId() + ", not " + pkiId);
        }
        if (valid.notAfter().isBefore(now)) {
            return Verdict.rejected(
                    "expired-identity",
                    "the certificate of " + valid.commonName() + " in " + valid.mspId() + " expired at "
                            + valid.notAfter());
        }
        return Verdict.accepted(valid);
    }

    /** The identity of a peer, which counts as a use. */
    public Optional<ValidIdentity> get(PkiId pkiId, Instant now) {
        Entry entry = entries.get(pkiId);
        if (entry == null) {
            return Optional.empty();
        }
        entry.lastUse = now;
        return Optional.of(entry.identity);
    }

    /** The organisation of a peer whose identity is held; does not count as a use. */
    public Optional<MspId> organisationOf(PkiId pkiId) {
        return Optional.ofNullable(entries.get(pkiId)).map(entry -> entry.identity.mspId());
    }

    /** A verifier of a held peer's signatures, safe to use on a worker; empty if its identity is not held. */
    public Optional<PayloadVerifier> verifierOf(PkiId pkiId, Instant now) {
        return get(pkiId, now).map(this::verifierOf);
    }

    /** A verifier of the signatures of a valid identity, held or not. Safe from any thread. */
    public PayloadVerifier verifierOf(ValidIdentity identity) {
        return (signature, payload) -> crypto.verify(identity.serialized(), signature, payload);
    }

    /** All identities held, in the order of their PKI-IDs. */
    public List<ValidIdentity> all() {
        return entries.values().stream()
                .map(entry -> entry.identity)
                .sorted(Comparator.comparing(ValidIdentity::pkiId))
                .toList();
    }

    /**
     * Validates everything again, after a configuration changed; returns what had to go. Our own identity stays: nobody would send it to us
     * again, and a channel that refuses it may learn of our CA in a later block.
     */
    public List<PkiId> revalidate() {
        return removeIf(entry -> {
            Verdict<ValidIdentity> again = crypto.validate(entry.identity.serialized());
            again.accepted().ifPresent(valid -> entry.identity = valid);
            return !again.isAccepted() && !entry.identity.pkiId().equals(self);
        });
    }

    /** Removes the identities whose certificates have expired, and returns their PKI-IDs. */
    public List<PkiId> purgeExpired(Instant now) {
        return removeIf(entry -> entry.identity.notAfter().isBefore(now));
    }

    /** Removes the identities that have expired or were unused for {@link #UNUSED_AFTER}, and returns their PKI-IDs. */
    public List<PkiId> purge(Instant now) {
        return removeIf(entry -> entry.identity.notAfter().isBefore(now)
                || (!entry.identity.pkiId().equals(self)
                        && entry.lastUse.plus(UNUSED_AFTER).isBefore(now)));
    }

    private List<PkiId> removeIf(Predicate<Entry> condition) {
        List<PkiId> removed = entries.values().stream()
                .filter(condition)
                .map(entry -> entry.identity.pkiId())
                .toList();
        for (PkiId pkiId : removed) {
            Entry entry = Objects.requireNonNull(entries.remove(pkiId));
            shares.leave(entry.identity.mspId(), entry.places);
        }
        return removed;
    }
}
