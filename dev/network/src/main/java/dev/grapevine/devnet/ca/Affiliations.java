package dev.grapevine.devnet.ca;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Serves {@code affiliations} for one caller that may manage them. */
record Affiliations(Registry registry, Registrar registrar) {
    /** Each level is stored with its whole name, and nested in responses. */
    private static final int MAX_LEVELS = 64;

    /** Returns the tree from the top-level affiliations to the caller's, and everything below that. */
    Map<String, Object> list() throws Refusal {
        List<String> names = registry.affiliationsWithin(registrar.caller().affiliation()).stream()
                .flatMap(name -> lineage(name).stream())
                .distinct()
                .toList();
        if (names.isEmpty()) {
            throw new Refusal(404, Refusal.Code.GETTING_AFFILIATION, "No affiliations are configured on the CA");
        }
        List<String> tops = children("", names);
        return tree(tops.size() == 1 ? tops.get(0) : "", names, List.of());
    }

    Map<String, Object> get(String name) throws Refusal {
        return tree(name, subtree(name), List.of());
    }

    Map<String, Object> add(String name, boolean forced) throws Refusal {
        if (registry.isAffiliationTaken(name)) {
            throw new Refusal(409, Refusal.Code.ADD_AFFILIATION, "Affiliation already exists");
        }
        registrar.requireAffiliation(name);
        requireName(name, Refusal.Code.ADD_AFFILIATION);
        if (!forced && !parent(name).isEmpty() && !registry.hasAffiliation(parent(name))) {
            throw Refusal.missing("affiliation", parent(name));
        }
        lineage(name).forEach(registry::addAffiliation);
        return Map.of("name", name);
    }

    Map<String, Object> rename(String name, String newName, boolean forced) throws Refusal {
        registrar.requireAffiliation(newName);
        List<String> names = subtree(name);
        for (String each : names) {
            requireName(newName + each.substring(name.length()), Refusal.Code.MODIFY_AFFILIATION);
        }
        if (registry.isAffiliationTaken(newName)) {
            throw new Refusal(400, Refusal.Code.MODIFY_AFFILIATION, "Affiliation '" + newName + "' already exists");
        }
        registrar.requireRoles();
        List<Registration> members = members(name);
        if (!members.isEmpty() && !forced) {
            throw new Refusal(
                    400,
                    Refusal.Code.MODIFY_AFFILIATION,
                    "The request to modify affiliation '" + name + "' has the following identities associated: "
                            + members.stream().map(Registration::id).collect(Collectors.joining(","))
                            + ". Need to use 'force' to remove identities and affiliation");
        }
        names.forEach(registry::removeAffiliation);
        names.forEach(each -> registry.addAffiliation(newName + each.substring(name.length())));
        for (Registration member : members) {
            String moved = newName + member.affiliation().substring(name.length());
            // Fabric CA clears the attribute's ecert flag here.
            registry.put(
                    member.with(member.type(), moved, List.of(new Attribute(Attribute.AFFILIATION, moved, false))));
        }
        return tree(newName, registry.affiliationsWithin(newName), members(newName));
    }

    Map<String, Object> remove(String name, boolean forced) throws Refusal {
        if (name.equals(registrar.caller().affiliation())) {
            throw Refusal.unauthorised("a caller cannot remove its own affiliation");
        }
        List<String> names = subtree(name);
        List<Registration> members = members(name);
        if (!members.isEmpty()) {
            registrar.requireRoles();
        }
        if (!forced && (!members.isEmpty() || names.size() > 1)) {
            throw Refusal.unauthorised("'" + name + "' has identities or affiliations, so its removal needs force");
        }
        members.forEach(registry::remove);
        names.forEach(registry::removeAffiliation);
        return tree(name, names, members);
    }

    private List<String> subtree(String name) throws Refusal {
        registrar.requireAffiliation(name);
        if (!registry.hasAffiliation(name)) {
            throw Refusal.missing("affiliation", name);
        }
        return registry.affiliationsWithin(name);
    }

    private List<Registration> members(String top) {
        return registry.identities().stream()
                .filter(identity -> Registry.isWithin(identity.affiliation(), top))
                .toList();
    }

    /** Fabric CA stores such names, and cannot list its affiliations correctly afterwards. */
    private static void requireName(String name, Refusal.Code code) throws Refusal {
        if (Splitter.on('.').splitToList(name).contains("")) {
            throw new Refusal(400, code, "The affiliation '" + name + "' has an empty part");
        }
        if (CharMatcher.is('.').countIn(name) >= MAX_LEVELS) {
            throw new Refusal(400, code, "An affiliation can have at most " + MAX_LEVELS + " levels");
        }
    }

    private static Map<String, Object> tree(String name, List<String> names, List<Registration> identities) {
        Map<String, Object> node = new HashMap<>(Map.of("name", name));
        node.put(
                "affiliations",
                children(name, names).stream()
                        .map(child -> tree(child, names, identities))
                        .toList());
        node.put(
                "identities",
                identities.stream()
                        .filter(identity -> identity.affiliation().equals(name))
                        .map(Registration::json)
                        .toList());
        node.values().removeIf(List.of()::equals);
        return node;
    }

    private static List<String> children(String name, List<String> names) {
        return names.stream().filter(each -> parent(each).equals(name)).toList();
    }

    /** Returns an affiliation and those above it, without the root. */
    private static List<String> lineage(String name) {
        return Stream.iterate(name, each -> !each.isEmpty(), Affiliations::parent)
                .toList();
    }

    private static String parent(String name) {
        return name.substring(0, Math.max(0, name.lastIndexOf('.')));
    }
}
