package dev.grapevine.crypto;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.release.FabricRules.Change;
import dev.grapevine.crypto.wire.FieldCursor;
import dev.grapevine.proto.Rejection;
import java.util.List;
import java.util.Optional;

/**
 * The well-formedness rule for the transactions of a block, Fabric's answer to CVE-2023-46132. The data hash covers the
 * plain concatenation of the entries, so without this rule bytes can be moved across their boundaries under the same hash
 * and signatures.
 *
 * <p>Fabric parses each entry as an envelope and demands that serialising it again gives the same bytes. This scan decides
 * the same on the raw bytes: payload first, then signature, once each and not empty, with minimal tags and lengths; after
 * them any well-formed unknown fields, whose own tags must be minimal. What lies inside an unknown field is kept verbatim by
 * Go and therefore free. Both refusing more than Fabric (the channel would halt here) and less (the chain would fork) are
 * faults, which is why no protobuf library is involved.
 *
 * <p>Older releases exempt a configuration block from the rule. Under {@link Change#LONE_CONFIGURATION} it may only lack its signature.
 */
public final class TransactionScan {
    private static final int PAYLOAD = 1;
    private static final int SIGNATURE = 2;

    private TransactionScan() {}

    /** Returns why the newest release of Fabric refuses a new block with these entries. */
    public static Optional<Rejection> check(List<ByteString> entries) {
        return check(entries, FabricRules.NEWEST);
    }

    /** Checks a block that a ledger has committed already, perhaps under the rules of an older release. */
    public static Optional<Rejection> checkStored(List<ByteString> entries) {
        return check(entries, FabricRules.ORIGINAL);
    }

    /**
     * Checks the entries of a block.
     *
     * @return why the block must be refused, or nothing if it is well-formed
     */
    public static Optional<Rejection> check(List<ByteString> entries, FabricRules rules) {
        if (entries.isEmpty()) {
            return Optional.of(new Rejection("empty-block", "the block has no transactions"));
        }
        boolean exempt = entries.size() == 1 && isConfiguration(entries.getFirst());
        return (exempt ? Optional.<Rejection>empty() : firstMalformed(entries))
                .or(() -> checkConfiguration(entries, rules));
    }

    /** Makes only the checks that depend on the release: a configuration is alone in its block, and canonically encoded. */
    public static Optional<Rejection> checkConfiguration(List<ByteString> entries, FabricRules rules) {
        if (!rules.has(Change.LONE_CONFIGURATION)) {
            return Optional.empty();
        }
        for (int index = 0; index < entries.size(); index++) {
            ByteString entry = entries.get(index);
            if (!isConfiguration(entry)) {
                continue;
            }
            if (entries.size() > 1) {
                return Optional.of(new Rejection(
                        "configuration-not-alone",
                        "entry " + index + " is a configuration, but the block has " + entries.size() + " entries"));
            }
            if (!isWellFormed(entry) && !isWellFormedWithoutSignature(entry, rules)) {
                return Optional.of(new Rejection(
                        "malformed-transaction", "the envelope of the configuration is not in canonical form"));
            }
        }
        return Optional.empty();
    }

    private static boolean isConfiguration(ByteString entry) {
        return TransactionHeader.of(entry)
                .filter(TransactionHeader::isConfiguration)
                .isPresent();
    }

    /** Fabric v3 has no system channel, so only a channel's own configuration may be unsigned there. */
    private static boolean isWellFormedWithoutSignature(ByteString entry, FabricRules rules) {
        FieldCursor fields = new FieldCursor(entry);
        return isNext(fields, PAYLOAD)
                && onlyUnknownFieldsFollow(fields)
                && TransactionHeader.of(entry)
                        .filter(header -> header.isChannelConfiguration() || !rules.has(Change.V3_LIBRARIES))
                        .isPresent();
    }

    private static Optional<Rejection> firstMalformed(List<ByteString> entries) {
        for (int index = 0; index < entries.size(); index++) {
            if (!isWellFormed(entries.get(index))) {
                return Optional.of(new Rejection(
                        "malformed-transaction",
                        "entry " + index + " is not a payload and a signature in canonical form, then unknown fields"));
            }
        }
        return Optional.empty();
    }

    /** Whether one entry, taken alone, satisfies the rule; the exemption of configurations is not considered. */
    public static boolean isWellFormed(ByteString entry) {
        FieldCursor fields = new FieldCursor(entry);
        return isNext(fields, PAYLOAD) && isNext(fields, SIGNATURE) && onlyUnknownFieldsFollow(fields);
    }

    private static boolean isNext(FieldCursor fields, int number) {
        return fields.next() && fields.isBytes(number) && fields.isMinimal() && fields.length() > 0;
    }

    private static boolean onlyUnknownFieldsFollow(FieldCursor fields) {
        while (fields.next()) {
            boolean known = fields.isBytes(PAYLOAD) || fields.isBytes(SIGNATURE);
            if (known || !fields.isTagMinimal()) {
                return false;
            }
        }
        return fields.isWellFormed();
    }
}
