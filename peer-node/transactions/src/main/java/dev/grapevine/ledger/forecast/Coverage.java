package dev.grapevine.ledger.forecast;

import com.google.common.collect.Sets;
import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.ConfigValue;

/**
 * Demands a rule for each field that an update changes. A rule's class lists the fields for which it vouches, by names such as
 * "Orderer/ORG/Endpoints.addresses". {@link PolicyEffects} vouches for all policies and mod_policies, and for the organisations' groups.
 */
final class Coverage {
    private static final String NO_RULE = "no rule knows this field";
    static final String REHEARSE = "try the update on a copy of the network first";

    private static final Pattern ORGANISATION = Pattern.compile("^(Application|Orderer)/[^/]+/");
    private static final String CONSORTIUMS = "/Channel/Consortiums";

    /** Nothing reads these on a channel of Raft or BFT. A hashing structure has only one valid width. */
    private static final List<String> WITHOUT_EFFECT =
            List.of("Consortium.name", "BlockDataHashingStructure.width", "Orderer/ChannelRestrictions.max_count");

    static final Set<String> VOUCHED = Stream.of(
                    WITHOUT_EFFECT,
                    AclRules.FIELDS,
                    AddressRules.FIELDS,
                    BatchRules.FIELDS,
                    BftOptions.FIELDS,
                    BftRules.FIELDS,
                    CapabilityRules.FIELDS,
                    MspEffects.FIELDS,
                    OrdererRules.FIELDS,
                    RaftRules.FIELDS)
            .flatMap(List::stream)
            .collect(Collectors.toUnmodifiableSet());

    private static final String SIGNING_KEY =
            "a channel's MSP needs no signing identity, and every member can read this one";
    private static final String OTHER_CONSENSUS = "the rules know only Raft and BFT";

    /** The fields that have no rule, each with the reason. */
    static final Map<String, String> REASONS = Map.of(
            "HashingAlgorithm.name", "Fabric hashes blocks with SHA-256 whatever this says, but clients may follow it",
            "Orderers.consenter_mapping", "the orderers read the consenter mapping only from /Channel/Orderer",
            "Orderer/KafkaBrokers.addresses", OTHER_CONSENSUS,
            "Orderer/ConsensusType.metadata", OTHER_CONSENSUS,
            "Application/ORG/MSP.x509.signing_identity", SIGNING_KEY,
            "Orderer/ORG/MSP.x509.signing_identity", SIGNING_KEY,
            "Orderer/ORG/MSP.config", "no orderer can have an Idemix identity");

    private Coverage() {}

    static void check(ConfigTree before, ConfigTree after, Outlook outlook) {
        if (!Objects.equals(before.groups().get(CONSORTIUMS), after.groups().get(CONSORTIUMS))) {
            outlook.doubt(
                    CONSORTIUMS, "only a system channel has consortiums, and the rules do not cover one", REHEARSE);
        }
        for (String path : Sets.union(before.values().keySet(), after.values().keySet())) {
            String group = path.substring(0, path.lastIndexOf('/'));
            if (after.groups().containsKey(group) && !path.startsWith(CONSORTIUMS + "/")) {
                checkValue(path, content(before, path), content(after, path), outlook);
            }
        }
    }

    private static ByteString content(ConfigTree tree, String path) {
        return tree.values()
                .getOrDefault(path, ConfigValue.getDefaultInstance())
                .getValue();
    }

    private static void checkValue(String path, ByteString before, ByteString after, Outlook outlook) {
        String name = path.substring(path.lastIndexOf('/') + 1);
        String place =
                ORGANISATION.matcher(path.substring("/Channel/".length())).replaceFirst("$1/ORG/");
        Map<String, Object> old = ValueFields.of(name, before);
        ValueFields.of(name, after).forEach((field, content) -> {
            String key = place + "." + field;
            if (!content.equals(old.get(field)) && !VOUCHED.contains(key)) {
                outlook.doubt(
                        path + ", field " + field,
                        REASONS.getOrDefault(key, NO_RULE),
                        "leave it as it is, or " + REHEARSE);
            }
        });
    }
}
