package dev.grapevine.devnet.ca;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks what a caller's own affiliation and attributes allow it to do to other identities, by Fabric CA's rules. */
record Registrar(Registration caller) {
    private static final Splitter LIST = Splitter.on(',');

    void requireAffiliation(String affiliation) throws Refusal {
        require(Registry.isWithin(affiliation, caller.affiliation()), "act on the affiliation '" + affiliation + "'");
    }

    /** Returns the types of the identities that the caller manages. */
    String requireRoles() throws Refusal {
        String roles = caller.attribute(Attribute.ROLES).orElse("");
        require(!roles.isEmpty(), "manage identities without the attribute " + Attribute.ROLES);
        return roles;
    }

    void requireType(String type) throws Refusal {
        require(covers(requireRoles(), List.of(type)), "act on the type '" + type + "'");
    }

    void requireManages(Registration identity) throws Refusal {
        requireAffiliation(identity.affiliation());
        requireType(identity.type());
    }

    /** Returns whether a list of the caller's identities has this one. Unlike the checks, a list compares types exactly. */
    boolean lists(Registration identity) {
        List<String> roles = names(caller.attribute(Attribute.ROLES).orElse(""));
        return Registry.isWithin(identity.affiliation(), caller.affiliation())
                && (roles.contains("*") || roles.contains(identity.type()));
    }

    void requireAffiliationManager() throws Refusal {
        String name = Attribute.AFFILIATION_MANAGER;
        String value = caller.attribute(name).orElse("false");
        boolean manager = Attribute.flag(value)
                .orElseThrow(() -> new Refusal(
                        400,
                        Refusal.Code.INVALID_BOOLEAN,
                        "Failed to get boolean value of '" + name + "': '" + value + "'"));
        require(manager, "manage affiliations without the attribute " + name);
    }

    /** @param existing the attributes that the identity has already */
    void requireAttributes(List<Attribute> requested, List<Attribute> existing) throws Refusal {
        Map<String, String> resulting = new HashMap<>();
        existing.forEach(attribute -> resulting.put(attribute.name(), attribute.value()));
        requested.forEach(attribute -> resulting.put(attribute.name(), attribute.value()));
        for (Attribute attribute : requested) {
            require(
                    mayName(attribute.name()) && mayGrant(attribute, resulting),
                    "set the attribute " + attribute.name() + " to '" + attribute.value() + "'");
        }
    }

    private boolean mayName(String name) {
        return names(caller.attribute(Attribute.REGISTRAR_ATTRIBUTES).orElse("")).stream()
                .anyMatch(allowed -> allowed.endsWith("*")
                        ? name.startsWith(CharMatcher.is('*').trimTrailingFrom(allowed))
                        : name.equals(allowed));
    }

    /** A registrar passes on only the reserved attributes that it has, and no more of them than it has. */
    private boolean mayGrant(Attribute attribute, Map<String, String> resulting) {
        String name = attribute.name();
        String value = attribute.value();
        Optional<String> own = caller.attribute(name);
        if (Attribute.FLAGS.contains(name)) {
            return own.flatMap(Attribute::flag).orElse(false)
                    && (value.isEmpty() || Attribute.flag(value).isPresent());
        }
        if (!Attribute.LISTS.contains(name) || own.isEmpty()) {
            return !name.startsWith("hf.");
        }
        if (name.equals(Attribute.REGISTRAR_ATTRIBUTES)) {
            return names(value).stream()
                    .allMatch(each -> mayName(each) && (!each.startsWith("hf.") || resulting.containsKey(each)));
        }
        List<String> types = LIST.omitEmptyStrings().splitToList(value);
        return covers(own.get(), types)
                && (name.equals(Attribute.ROLES) || covers(resulting.getOrDefault(Attribute.ROLES, ""), types));
    }

    private static boolean covers(String roles, List<String> types) {
        return names(roles).contains("*")
                || types.stream()
                        .allMatch(type -> LIST.splitToList(roles).stream().anyMatch(type::equalsIgnoreCase));
    }

    private static List<String> names(String list) {
        return LIST.trimResults().omitEmptyStrings().splitToList(list);
    }

    private void require(boolean allowed, String action) throws Refusal {
        if (!allowed) {
            throw Refusal.unauthorised(caller.id() + " may not " + action);
        }
    }
}
