package dev.grapevine.cluster;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.api.PublicApi;
import dev.grapevine.proto.extension.MemberProperties;
import java.util.Map;

/**
 * A member of a cluster.
 *
 * @param id the ID of the member's certificate, which changes when the certificate is renewed
 * @param name the common name in that certificate, or the address of a dead member that has not been seen since this one started
 * @param address the advertised address, as {@code host:port}
 * @param properties the properties that the member publishes, such as its role, zone or version
 */
@PublicApi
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
