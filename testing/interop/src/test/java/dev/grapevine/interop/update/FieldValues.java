package dev.grapevine.interop.update;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.grapevine.base.GoDuration;
import dev.grapevine.crypto.policy.SignaturePolicy;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import org.hyperledger.fabric.protos.common.Capabilities;
import org.hyperledger.fabric.protos.common.Capability;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.common.Policy;

/**
 * The values that a mutation gives to a field: extremes, neighbours, and ordinary slips. Each has a name, so that a failure can be repeated.
 *
 * @param certificates some certificates of the network in PEM, by their names
 */
record FieldValues(SortedMap<String, ByteString> certificates) {
    static final List<String> POLICY_NAMES = List.of(
            "Readers",
            "Writers",
            "Admins",
            "Endorsement",
            "admins",
            "",
            "/Channel/Readers",
            "/Channel/Orderer/Admins",
            "/Channel/Application/Admins",
            "/Channel/Application/Org2/Writers");

    private static final List<String> DURATIONS = List.of(
            "1ns", "1ms", "10ms", "50ms", "100ms", "1s", "5s", "10s", "30s", "1m", "10m", "1h", "1000h", "1", "-1s",
            "0");
    private static final List<Long> NUMBERS = List.of(
            0L, 1L, 2L, 3L, 5L, 10L, 600L, 1_000L, 10_000L, 40_000L, 100_000L, 1L << 20, 99L << 20, 1L << 30, -1L);
    private static final List<String> CAPABILITIES =
            List.of("V1_1", "V1_4_2", "V1_4_3", "V2_0", "V2_5", "V3_0", "V9_0");
    private static final List<String> MSP_IDS = List.of("Org1MSP", "Org2MSP", "OrdererMSP", "Org1");

    Map<String, Object> insteadOf(FieldDescriptor field, Object old) {
        Map<String, Object> found = new LinkedHashMap<>();
        switch (old) {
            case Boolean flag -> found.put("the opposite", !flag);
            case Integer number -> numbers(number).forEach((name, value) -> found.put(name, value.intValue()));
            case Long number -> found.putAll(numbers(number));
            case EnumValueDescriptor constant ->
                constant.getType().getValues().forEach(each -> found.put(each.getName(), each));
            case String text -> found.putAll(texts(field.getName(), text));
            case ByteString bytes -> found.putAll(bytes(bytes));
            case Policy _ -> found.putAll(policies());
            default -> found.put("an empty message", ((Message) old).getDefaultInstanceForType());
        }
        found.values().removeIf(old::equals);
        return found;
    }

    Map<String, Object> additions(FieldDescriptor field) {
        Map<String, Object> found = new LinkedHashMap<>();
        if (field.getJavaType() == FieldDescriptor.JavaType.BYTE_STRING) {
            found.putAll(certificates);
        } else if (field.getJavaType() == FieldDescriptor.JavaType.STRING) {
            List.of("127.0.0.1:17050", "localhost:1", "localhost").forEach(address -> found.put(address, address));
        } else if (field.getName().equals("capabilities")) {
            CAPABILITIES.forEach(name -> found.put(
                    name,
                    Capabilities.newBuilder()
                            .putCapabilities(name, Capability.getDefaultInstance())
                            .build()
                            .getRepeatedField(field, 0)));
        }
        return found;
    }

    private static Map<String, Long> numbers(long old) {
        Map<String, Long> found = new LinkedHashMap<>(Map.of("one more", old + 1));
        found.put("half", old / 2);
        found.put("twice", old * 2);
        NUMBERS.forEach(number -> found.put(number.toString(), number));
        return found;
    }

    private static Map<String, String> texts(String field, String old) {
        Map<String, String> found = new LinkedHashMap<>();
        found.put("a typo", old + "x");
        found.put("empty", "");
        found.put("capitals", old.toUpperCase(Locale.ROOT));
        if (old.startsWith("localhost")) {
            found.put("a URL", "grpcs://" + old);
            found.put("its IP address", old.replace("localhost", "127.0.0.1"));
            found.put("another IP address", old.replace("localhost", "127.0.0.2"));
            found.put("another port", old.replace(":17", ":18"));
        }
        List<String> others = switch (field) {
            case "mod_policy", "sub_policy", "policy_ref" -> POLICY_NAMES;
            case "msp_id", "msp_identifier" -> MSP_IDS;
            case "organizational_unit_identifier" -> List.of("client", "peer", "admin", "orderer");
            case "type" -> List.of("etcdraft", "BFT");
            default ->
                GoDuration.parse(old).isPresent()
                        ? DURATIONS
                        : old.startsWith("SHA")
                                ? List.of("SHA3", "SHA3_256")
                                : old.startsWith("V") ? CAPABILITIES : List.of();
        };
        others.forEach(other -> found.put("'" + other + "'", other));
        return found;
    }

    private Map<String, ByteString> bytes(ByteString old) {
        Map<String, ByteString> found = new LinkedHashMap<>();
        found.put("empty", ByteString.EMPTY);
        found.put("garbage", ByteString.copyFromUtf8("garbage"));
        if (old.startsWith(ByteString.copyFromUtf8("-----"))) {
            found.put(
                    "its CRLF form", ByteString.copyFromUtf8(old.toStringUtf8().replace("\n", "\r\n")));
            found.putAll(certificates);
        }
        return found;
    }

    private static Map<String, Policy> policies() {
        Map<String, Policy> found = new LinkedHashMap<>();
        for (String mspId : List.of("Org1MSP", "OrdererMSP")) {
            for (MSPRoleType role : List.of(
                    MSPRoleType.MEMBER,
                    MSPRoleType.ADMIN,
                    mspId.equals("Org1MSP") ? MSPRoleType.PEER : MSPRoleType.ORDERER)) {
                for (int needed : List.of(1, 2)) {
                    found.put(
                            needed + " of " + mspId + "." + role,
                            Policy.newBuilder()
                                    .setType(Policy.PolicyType.SIGNATURE_VALUE)
                                    .setValue(SignaturePolicy.outOf(
                                                    needed,
                                                    Collections.nCopies(needed, SignaturePolicy.role(mspId, role)))
                                            .toByteString())
                                    .build());
                }
            }
        }
        return found;
    }
}
