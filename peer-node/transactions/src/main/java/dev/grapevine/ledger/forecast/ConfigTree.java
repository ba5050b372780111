package dev.grapevine.ledger.forecast;

import dev.grapevine.crypto.config.ChannelConfig;
import java.util.SortedMap;
import java.util.TreeMap;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.ConfigPolicy;
import org.hyperledger.fabric.protos.common.ConfigValue;

/** The elements of a configuration, or of an update's read or write set, by their absolute paths. */
record ConfigTree(
        SortedMap<String, ConfigGroup> groups,
        SortedMap<String, ConfigValue> values,
        SortedMap<String, ConfigPolicy> policies) {

    static ConfigTree of(ChannelConfig config) {
        return of(config.message().getChannelGroup());
    }

    static ConfigTree of(ConfigGroup root) {
        ConfigTree tree = new ConfigTree(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
        tree.include("/Channel", root);
        return tree;
    }

    private void include(String path, ConfigGroup group) {
        groups.put(path, group);
        group.getValuesMap().forEach((name, value) -> values.put(path + "/" + name, value));
        group.getPoliciesMap().forEach((name, policy) -> policies.put(path + "/" + name, policy));
        group.getGroupsMap().forEach((name, below) -> include(path + "/" + name, below));
    }

    int size() {
        return groups.size() + values.size() + policies.size();
    }

    /** Returns the version of each element, by a name such as "the value /Channel/Consortium". */
    SortedMap<String, Long> versions() {
        SortedMap<String, Long> versions = new TreeMap<>();
        groups.forEach((path, group) -> versions.put("the group " + path, group.getVersion()));
        values.forEach((path, value) -> versions.put("the value " + path, value.getVersion()));
        policies.forEach((path, policy) -> versions.put("the policy " + path, policy.getVersion()));
        return versions;
    }
}
