package dev.grapevine.cluster;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.extension.MemberProperties;
import java.util.Map;

/**
 * A member of a cluster.
 *
 * @param id of its certificate; a new certificate is a new id
 * @param name in its certificate, which nobody else can have
 * @param address where others reach it, {@code host:port}
 * @param properties what it says of itself: its role, its zone, the version of its program
 */
public record ClusterMember(PkiId id, String name, String address, Map<String, String> properties) {
    public ClusterMember {
        properties = Map.copyOf(properties);
    }

    static ByteString metadata(Map<String, String> properties) {
        return MemberProperties.newBuilder()
                .putAllProperties(properties)
                .build()
                .toByteString();
    }

    /** The properties in a member's metadata; none if it has other metadata. */
    static Map<String, String> properties(ByteString metadata) {
        try {
            return MemberProperties.parseFrom(metadata).getPropertiesMap();
        } catch (InvalidProtocolBufferException e) {
            return Map.of();
        }
    }
}
