package dev.grapevine.devnet.ca;

import com.google.common.collect.ImmutableMap;
import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.json.GoJson;
import dev.grapevine.base.json.JsonException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A registered identity.
 *
 * @param maxEnrollments how often the secret may be used, or {@link #UNLIMITED}
 * @param enrollments how often the secret has been used
 */
record Registration(
        String id,
        String type,
        String affiliation,
        List<Attribute> attributes,
        String secretHash,
        int maxEnrollments,
        int enrollments) {
    static final int UNLIMITED = -1;

    /** Creates a registration, with the three attributes that Fabric CA adds to those of the request. */
    static Registration of(
            String id, String type, String affiliation, List<Attribute> requested, String secret, int maxEnrollments) {
        Map<String, Attribute> attributes = new LinkedHashMap<>();
        requested.forEach(attribute -> attributes.put(attribute.name(), attribute));
        ImmutableMap.of(Attribute.ID, id, Attribute.TYPE, type, Attribute.AFFILIATION, affiliation)
                .forEach((name, value) -> attributes.put(name, new Attribute(name, value, true)));
        return new Registration(
                id, type, affiliation, List.copyOf(attributes.values()), hash(id, secret), maxEnrollments, 0);
    }

    /** Returns the identity that {@code fabric-ca-server start -b admin:adminpw} creates. */
    static Registration bootstrap() {
        return bootstrap("admin", "adminpw");
    }

    static Registration bootstrap(String id, String secret) {
        List<Attribute> attributes = Stream.concat(
                        Attribute.LISTS.stream().map(name -> new Attribute(name, "*", false)),
                        Attribute.FLAGS.stream().map(name -> new Attribute(name, "1", false)))
                .toList();
        return new Registration(id, "client", "", attributes, hash(id, secret), UNLIMITED, 0);
    }

    /** Returns the identities that {@code test-network -ca} registers for an organisation, whose name is in lower case. */
    static List<Registration> ofTestNetwork(String organisation) {
        return ImmutableMap.of("peer0", "peer", "user1", "client", organisation + "admin", "admin").entrySet().stream()
                .map(each -> of(each.getKey(), each.getValue(), "", List.of(), each.getKey() + "pw", UNLIMITED))
                .toList();
    }

    static Registration read(GoJson stored) throws JsonException {
        return new Registration(
                stored.field("id").string(),
                stored.field("type").string(),
                stored.field("affiliation").string(),
                Attribute.allOf(stored),
                stored.field("secret_hash").string(),
                stored.field("max_enrollments").int32(0),
                stored.field("enrollments").int32(0));
    }

    private static String hash(String id, String secret) {
        return HexFormat.of()
                .formatHex(Sha256.of(ByteString.copyFromUtf8(id + ":" + secret)).toByteArray());
    }

    boolean hasSecret(String secret) {
        return hash(id, secret).equals(secretHash);
    }

    Optional<String> attribute(String name) {
        return attributes.stream()
                .filter(attribute -> attribute.name().equals(name))
                .map(Attribute::value)
                .findFirst();
    }

    Registration withSecret(String secret) {
        return new Registration(id, type, affiliation, attributes, hash(id, secret), maxEnrollments, enrollments);
    }

    Registration withEnrollments(int used, int allowed) {
        return new Registration(id, type, affiliation, attributes, secretHash, allowed, used);
    }

    /** Returns a changed registration. An attribute with an empty value is removed. */
    Registration with(String newType, String newAffiliation, List<Attribute> changes) {
        Map<String, Attribute> changed = new LinkedHashMap<>();
        attributes.forEach(attribute -> changed.put(attribute.name(), attribute));
        for (Attribute change : changes) {
            if (change.value().isEmpty()) {
                changed.remove(change.name());
            } else {
                changed.put(change.name(), change);
            }
        }
        return new Registration(
                id, newType, newAffiliation, List.copyOf(changed.values()), secretHash, maxEnrollments, enrollments);
    }

    /** Returns the fields that clients see, in a map to which the caller may add. */
    Map<String, Object> json() {
        Map<String, Object> json = new HashMap<>();
        json.put("id", id);
        json.put("type", type);
        json.put("affiliation", affiliation);
        json.put("attrs", attributes.stream().map(Attribute::json).toList());
        json.put("max_enrollments", maxEnrollments);
        return json;
    }

    Map<String, Object> stored() {
        Map<String, Object> stored = json();
        stored.put("secret_hash", secretHash);
        stored.put("enrollments", enrollments);
        return stored;
    }
}
