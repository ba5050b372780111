package dev.grapevine.crypto.config;

import static dev.grapevine.proto.RefusedException.require;

import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.crypto.policy.PolicyTree;
import dev.grapevine.crypto.policy.SignatureSet;
import dev.grapevine.proto.RefusedException;
import dev.grapevine.proto.Rejection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.hyperledger.fabric.protos.common.Config;
import org.hyperledger.fabric.protos.common.ConfigEnvelope;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.ConfigUpdate;
import org.hyperledger.fabric.protos.common.Envelope;

/**
 * Whether an update was authorised: what it read is what is in force, each element it changes goes up by one version and is
 * signed for as the element's mod_policy demands, and the result is the configuration that came with it. That is more than
 * the orderers' signature on the block: orderers that misbehave cannot rewrite a channel's membership.
 */
record ConfigUpdateCheck(ChannelConfig current) {
    private static final ElementKey ORDERER_CAPABILITIES = new ElementKey(
            ElementKey.Kind.VALUE, List.of(ConfigReader.ROOT, ConfigReader.ORDERER, ConfigReader.CAPABILITIES));

    void check(ConfigEnvelope proposed) throws RefusedException {
        long sequence = proposed.getConfig().getSequence();
        require(
                sequence == current.sequence() + 1,
                "wrong-config-sequence",
                Long.toUnsignedString(sequence) + " cannot follow " + Long.toUnsignedString(current.sequence()));
        require(proposed.hasLastUpdate(), "no-config-update", "the configuration has no last_update");
        require(
                result(proposed.getLastUpdate()).equals(proposed.getConfig().getChannelGroup()),
                "config-not-from-update",
                "applying the update does not produce the configuration in the block");
    }

    /** Applies an update, if it is authorised, to the current configuration. */
    ConfigGroup result(Envelope configUpdate) throws RefusedException {
        SignedUpdate signed = SignedUpdate.read(configUpdate).demand();
        SignatureSet signatures = SignatureSet.ofAll(signed.signatures(), current.msps()::deserializeAny);
        return apply(signed.update(), (key, modPolicy) -> {
            Optional<Rejection> why = signatures.evaluate(policyOf(key, modPolicy));
            if (why.isPresent()) {
                throw new RefusedException(
                        "unauthorised-config-update",
                        key + " can be changed only if its mod_policy " + modPolicy + " is satisfied: "
                                + why.get().detail());
            }
        });
    }

    /** Applies an update whoever has signed it. */
    UpdatePreview preview(ConfigUpdate update) throws RefusedException {
        List<ModPolicy> needed = new ArrayList<>();
        ConfigGroup result = apply(update, (key, name) -> needed.add(modPolicy(key, name)));
        return new UpdatePreview(
                Config.newBuilder()
                        .setSequence(current.sequence() + 1)
                        .setChannelGroup(result)
                        .build(),
                List.copyOf(needed));
    }

    List<ModPolicy> modPolicies() throws RefusedException {
        List<ModPolicy> all = new ArrayList<>();
        for (Map.Entry<ElementKey, ConfigElement> element :
                ConfigElements.of(current.message().getChannelGroup()).entrySet()) {
            all.add(modPolicy(element.getKey(), element.getValue().modPolicy()));
        }
        return all;
    }

    private ModPolicy modPolicy(ElementKey key, String name) {
        String path = name.startsWith("/") ? name : "/" + String.join("/", key.group()) + "/" + name;
        return new ModPolicy("/" + String.join("/", key.path()), path, current.policy(path));
    }

    /** Decides whether an existing element may be changed. */
    private interface Permission {
        void demand(ElementKey key, String modPolicy) throws RefusedException;
    }

    private ConfigGroup apply(ConfigUpdate update, Permission permission) throws RefusedException {
        require(
                update.getChannelId().equals(current.channel().name()),
                "wrong-channel",
                "the update is for channel '" + update.getChannelId() + "', not for " + current.channel());
        SortedMap<ElementKey, ConfigElement> elements =
                ConfigElements.of(current.message().getChannelGroup());
        SortedMap<ElementKey, ConfigElement> read = elementsOf(update.hasReadSet(), update.getReadSet());
        SortedMap<ElementKey, ConfigElement> written = elementsOf(update.hasWriteSet(), update.getWriteSet());
        checkReadSet(read, elements);
        SortedMap<ElementKey, ConfigElement> delta = new TreeMap<>(written);
        delta.entrySet().removeIf(entry -> {
            ConfigElement before = read.get(entry.getKey());
            return before != null && before.version() == entry.getValue().version();
        });
        require(!delta.isEmpty(), "empty-config-update", "the update changes nothing");
        for (Map.Entry<ElementKey, ConfigElement> change : delta.entrySet()) {
            authorise(change.getKey(), change.getValue(), elements, permission);
        }
        elements.putAll(delta);
        return ConfigElements.assemble(elements, elements.containsKey(ORDERER_CAPABILITIES));
    }

    private static SortedMap<ElementKey, ConfigElement> elementsOf(boolean present, ConfigGroup root)
            throws RefusedException {
        return present ? ConfigElements.of(root) : new TreeMap<>();
    }

    private static void checkReadSet(
            SortedMap<ElementKey, ConfigElement> read, SortedMap<ElementKey, ConfigElement> elements)
            throws RefusedException {
        for (Map.Entry<ElementKey, ConfigElement> entry : read.entrySet()) {
            ConfigElement existing = elements.get(entry.getKey());
            require(
                    existing != null && existing.version() == entry.getValue().version(),
                    "stale-config-update",
                    "the update was made for version "
                            + Long.toUnsignedString(entry.getValue().version()) + " of " + entry.getKey()
                            + ", which is not the current version");
        }
    }

    private static void authorise(
            ElementKey key, ConfigElement changed, SortedMap<ElementKey, ConfigElement> elements, Permission permission)
            throws RefusedException {
        requireLegalModPolicy(key, changed.modPolicy());
        ConfigElement existing = elements.get(key);
        long expected = existing == null ? 0 : existing.version() + 1;
        require(
                changed.version() == expected,
                "wrong-element-version",
                key + " would get version " + Long.toUnsignedString(changed.version()) + " instead of "
                        + Long.toUnsignedString(expected));
        if (existing != null) {
            permission.demand(key, existing.modPolicy());
        }
    }

    private static void requireLegalModPolicy(ElementKey key, String modPolicy) throws RefusedException {
        require(!modPolicy.isEmpty(), "no-mod-policy", key + " would have no mod_policy");
        String path = modPolicy.startsWith("/") ? modPolicy.substring(1) : modPolicy;
        for (String name : path.split("/", -1)) {
            ConfigElements.requireLegal(name, "the mod_policy of " + key);
        }
    }

    /** The policy an existing element names: absolute, or relative to its group. */
    private Policy policyOf(ElementKey key, String name) throws RefusedException {
        PolicyTree tree = current.policies();
        if (!name.startsWith("/")) {
            List<String> group = key.group();
            for (String step : group.subList(1, group.size())) {
                tree = tree.group(step)
                        .orElseThrow(() -> new RefusedException("missing-config-element", "no group for " + key));
            }
        }
        return tree.policy(name);
    }
}
