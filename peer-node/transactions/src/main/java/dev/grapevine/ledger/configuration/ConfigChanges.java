package dev.grapevine.ledger.configuration;

import dev.grapevine.base.Printable;
import dev.grapevine.crypto.config.ChannelConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiFunction;
import org.hyperledger.fabric.protos.common.Config;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.ConfigPolicy;
import org.hyperledger.fabric.protos.common.ConfigValue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lists the changes between two configurations, which need not be valid. Each element that differs yields at least one change. */
public final class ConfigChanges {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigChanges.class);

    /** A new element with this mod_policy is not worth a remark. */
    private static final String USUAL_MOD_POLICY = "Admins";

    private static final List<String> SECTIONS = List.of("/Channel/Application", "/Channel/Orderer");

    private final List<Change> changes = new ArrayList<>();

    /**
     * One change. Both texts are safe to print.
     *
     * @param group the path of the group in which it happens
     * @param text such as "adds the anchor peer peer1:7051"
     */
    public record Change(String group, String text) {
        @Override
        public String toString() {
            return group + ": " + text;
        }
    }

    private ConfigChanges() {}

    public static List<Change> between(Config before, Config after) {
        ConfigChanges found = new ConfigChanges();
        found.compareGroups("/Channel", before.getChannelGroup(), after.getChannelGroup());
        return List.copyOf(found.changes);
    }

    /** Logs the changes of a committed block. A bug in their wording must not stop the channel. */
    public static void log(ChannelConfig before, ChannelConfig after, long block) {
        try {
            for (Change change : between(before.message(), after.message())) {
                LOG.info("Channel configuration changed: channel={} block={} {}", after.channel(), block, change);
            }
        } catch (RuntimeException e) {
            LOG.error(
                    "Cannot describe a configuration change; please report this bug: channel={} block={}",
                    after.channel(),
                    block,
                    e);
        }
    }

    private void compareGroups(String path, ConfigGroup before, ConfigGroup after) {
        compareModPolicies(path, "the group", before.getModPolicy(), after.getModPolicy());
        for (String name : names(before.getValuesMap(), after.getValuesMap())) {
            compareValues(
                    path,
                    name,
                    before.getValuesMap().get(name),
                    after.getValuesMap().get(name));
        }
        for (String name : names(before.getPoliciesMap(), after.getPoliciesMap())) {
            comparePolicies(
                    path,
                    name,
                    before.getPoliciesMap().get(name),
                    after.getPoliciesMap().get(name));
        }
        for (String name : names(before.getGroupsMap(), after.getGroupsMap())) {
            String noun = (SECTIONS.contains(path) ? "the organisation " : "the group ") + name;
            if (!after.containsGroups(name)) {
                add(path, "removes " + noun);
                continue;
            }
            if (!before.containsGroups(name)) {
                add(path, "adds " + noun);
            }
            ConfigGroup empty =
                    ConfigGroup.newBuilder().setModPolicy(USUAL_MOD_POLICY).build();
            compareGroups(path + "/" + name, before.getGroupsOrDefault(name, empty), after.getGroupsOrThrow(name));
        }
    }

    private void compareValues(String path, String name, @Nullable ConfigValue before, @Nullable ConfigValue after) {
        String noun = "the value " + name;
        compareContents(
                path,
                noun,
                before == null ? null : before.getValue(),
                after == null ? null : after.getValue(),
                (facts, bytes) -> facts.ofValue(name, bytes));
        if (after != null) {
            compareModPolicies(
                    path, noun, before == null ? USUAL_MOD_POLICY : before.getModPolicy(), after.getModPolicy());
        }
    }

    private void comparePolicies(
            String path, String name, @Nullable ConfigPolicy before, @Nullable ConfigPolicy after) {
        String noun = "the policy " + name;
        compareContents(
                path,
                noun,
                before == null ? null : before.getPolicy(),
                after == null ? null : after.getPolicy(),
                (facts, policy) -> facts.ofPolicy(noun, policy));
        if (after != null) {
            compareModPolicies(
                    path, noun, before == null ? USUAL_MOD_POLICY : before.getModPolicy(), after.getModPolicy());
        }
    }

    private <T> void compareContents(
            String path,
            String noun,
            @Nullable T before,
            @Nullable T after,
            BiFunction<Facts, T, Map<Facts.Subject, String>> reader) {
        if (before != null && before.equals(after)) {
            return;
        }
        Map<Facts.Subject, String> was = before == null ? Map.of() : reader.apply(new Facts(), before);
        Map<Facts.Subject, String> now = after == null ? Map.of() : reader.apply(new Facts(), after);
        if (was.equals(now)) {
            add(path, (before == null ? "adds " : after == null ? "removes " : "rewrites ") + noun);
        }
        was.forEach((subject, value) -> {
            if (!now.containsKey(subject)) {
                add(path, "removes " + subject.with(value));
            }
        });
        now.forEach((subject, value) -> {
            String old = was.get(subject);
            if (old == null) {
                add(path, "adds " + subject.with(value));
            } else if (!old.equals(value)) {
                add(path, "changes " + subject.name() + " from " + old + " to " + value);
            }
        });
    }

    private void compareModPolicies(String path, String noun, String before, String after) {
        if (!before.equals(after)) {
            add(path, "sets the mod_policy of " + noun + " to " + after);
        }
    }

    private void add(String path, String text) {
        changes.add(new Change(Printable.of(path), Printable.of(text)));
    }

    private static SortedSet<String> names(Map<String, ?> before, Map<String, ?> after) {
        SortedSet<String> names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        return names;
    }
}
