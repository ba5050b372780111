package dev.grapevine.data;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.MessageCrypto;
import dev.grapevine.crypto.ValidIdentity;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.extension.DataContent;
import dev.grapevine.proto.extension.DataEntry;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;
import org.slf4j.LoggerFactory;

/**
 * The outcome of replaying a scope's file. The member checked each entry when it accepted it, so neither the time nor a later revocation
 * removes one here.
 *
 * <p>The entries of a file without checksums have their signatures verified instead.
 *
 * @param entries the latest first, so that listeners see no replaced value
 * @param retired the summaries of {@link RetiredWrites}
 */
record SavedScope(List<Entry> entries, List<DataContent> retired) {
    static final SavedScope EMPTY = new SavedScope(List.of(), List.of());

    /** Reads the file; on a worker. */
    static SavedScope read(ScopeParts parts) {
        try {
            return replay(parts);
        } catch (RuntimeException | OutOfMemoryError e) {
            if (!(e instanceof UncheckedIOException)) {
                parts.ports().storage().keepCopy(parts.scope());
            }
            throw e;
        }
    }

    private static SavedScope replay(ScopeParts parts) {
        EntryStore replay = new EntryStore(parts.limits(), parts.ports().rules());
        Map<ByteString, Optional<Signer>> known = new HashMap<>();
        Map<PkiId, Signer> signers = new HashMap<>();
        int[] refused = {0};
        parts.ports().storage().replay(parts.scope(), batch -> {
            batch.getRetiredList().forEach(replay.retired()::merge);
            for (ByteString identity : batch.getIdentitiesList()) {
                known.computeIfAbsent(
                                identity,
                                first -> Signer.of(first, parts.ports().crypto()))
                        .ifPresent(signer -> signers.put(signer.identity().pkiId(), signer));
            }
            for (DataEntry saved : batch.getEntriesList()) {
                Optional<Entry> entry = UnverifiedEntry.of(saved)
                        .accepted()
                        .flatMap(claim -> Optional.ofNullable(signers.get(claim.writer()))
                                .filter(signer -> signer.isWriterOf(claim, batch.hasChecksum(), parts))
                                .map(signer -> parts.intake().entry(claim, signer.identity())));
                refused[0] += entry.isEmpty() ? 1 : 0;
                entry.filter(good -> !replay.isHeldOrReplaced(good.claim())).ifPresent(replay::put);
            }
        });
        if (refused[0] > 0) {
            parts.ports().storage().keepCopy(parts.scope());
            LoggerFactory.getLogger(SavedScope.class)
                    .warn(
                            "Ignoring saved shared data that cannot be verified or breaks a write rule: scope={} entries={}",
                            parts.scope(),
                            refused[0]);
        }
        for (Entry entry : replay.lasting()) {
            if (replay.retired().contains(entry.claim())) {
                replay.retire(entry, true);
            }
        }
        return new SavedScope(
                replay.lasting().stream().sorted(Slot.LATEST_FIRST).toList(),
                replay.retired().summaries());
    }

    private record Signer(ValidIdentity identity, boolean isTrusted) {
        static Optional<Signer> of(ByteString serialized, MessageCrypto crypto) {
            Verdict<ValidIdentity> valid = crypto.validate(serialized);
            if (valid.isAccepted()) {
                return Optional.of(new Signer(valid.value(), true));
            }
            try {
                SerializedIdentity former = SerializedIdentity.parseFrom(serialized);
                return Optional.of(new Signer(
                        new ValidIdentity(PkiId.of(former), new MspId(former.getMspid()), serialized, Instant.EPOCH),
                        false));
            } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
                return Optional.empty();
            }
        }

        /** The files of earlier releases have no checksums, so only the signature shows damage there. */
        boolean isWriterOf(UnverifiedEntry claim, boolean hasChecksum, ScopeParts parts) {
            if (!claim.content().getScope().equals(parts.scope().name())) {
                return false;
            }
            return hasChecksum
                    ? !isTrusted
                            || parts.intake()
                                    .mayWrite(
                                            identity.serialized(),
                                            claim.content().getName())
                    : isTrusted
                            && parts.intake()
                                    .faultOf(claim, identity, parts.ports().crypto())
                                    .isEmpty();
        }
    }
}
