package dev.grapevine.devnet.ca;

import dev.grapevine.base.json.GoJson;
import dev.grapevine.base.json.JsonException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An attribute of a registered identity.
 *
 * @param ecert whether a certificate has the attribute if the enrolment requests no particular ones
 */
record Attribute(String name, String value, boolean ecert) {
    static final String ID = "hf.EnrollmentID";
    static final String TYPE = "hf.Type";
    static final String AFFILIATION = "hf.Affiliation";
    static final String ROLES = "hf.Registrar.Roles";
    static final String DELEGATE_ROLES = "hf.Registrar.DelegateRoles";
    static final String REGISTRAR_ATTRIBUTES = "hf.Registrar.Attributes";
    static final String AFFILIATION_MANAGER = "hf.AffiliationMgr";
    static final List<String> LISTS = List.of(ROLES, DELEGATE_ROLES, REGISTRAR_ATTRIBUTES);
    static final List<String> FLAGS = List.of("hf.Revoker", "hf.IntermediateCA", "hf.GenCRL", AFFILIATION_MANAGER);

    /** Reads the field {@code attrs} of an identity. */
    static List<Attribute> allOf(GoJson identity) throws JsonException {
        List<Attribute> attributes = new ArrayList<>();
        for (GoJson each : identity.field("attrs").elements()) {
            attributes.add(new Attribute(
                    each.field("name").string(),
                    each.field("value").string(),
                    each.field("ecert").bool()));
        }
        return attributes;
    }

    /** Reads a text as Go's {@code strconv.ParseBool} does. */
    static Optional<Boolean> flag(String text) {
        return switch (text) {
            case "1", "t", "T", "true", "True", "TRUE" -> Optional.of(true);
            case "0", "f", "F", "false", "False", "FALSE" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    Map<String, Object> json() {
        return ecert ? Map.of("name", name, "value", value, "ecert", true) : Map.of("name", name, "value", value);
    }
}
