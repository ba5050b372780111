package dev.grapevine.discovery;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.Printable;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.proto.extension.MemberProperties;
import java.util.Optional;
import java.util.regex.Pattern;

/** A member's zone is a property in its metadata. */
final class ZoneLabel {
    private static final String PROPERTY = "zone";
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{0,63}");

    private ZoneLabel() {}

    static void check(String zone) {
        if (!NAME.matcher(zone).matches()) {
            throw new IllegalArgumentException(MembershipKeys.ZONE + " is '" + Printable.of(zone)
                    + "'; it may have up to 63 letters, digits, dots, hyphens and underscores");
        }
    }

    static String in(ByteString metadata) {
        return properties(metadata)
                .map(all -> all.getPropertiesOrDefault(PROPERTY, ""))
                .orElse("");
    }

    /** Returns the metadata with the configured zone, unless it names a zone itself. */
    static ByteString addTo(ByteString metadata, String zone) {
        if (zone.isEmpty() || !in(metadata).isEmpty()) {
            return metadata;
        }
        return properties(metadata)
                .filter(all -> all.getUnknownFields().asMap().isEmpty()
                        && all.toByteString().equals(metadata))
                .orElseThrow(
                        () -> new IllegalArgumentException(
                                MembershipKeys.ZONE
                                        + " is set and travels in the metadata, which therefore cannot hold other bytes; use shared data for them"))
                .toBuilder()
                .putProperties(PROPERTY, zone)
                .build()
                .toByteString();
    }

    private static Optional<MemberProperties> properties(ByteString metadata) {
        try {
            return Optional.of(MemberProperties.parseFrom(metadata));
        } catch (InvalidProtocolBufferException otherMetadata) {
            return Optional.empty();
        }
    }
}
