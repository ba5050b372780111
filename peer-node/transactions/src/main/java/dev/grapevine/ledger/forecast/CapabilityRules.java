package dev.grapevine.ledger.forecast;

import com.google.common.collect.Sets;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.config.Capabilities;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.proto.RefusedException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hyperledger.fabric.protos.common.Config;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.ConfigValue;

/**
 * Judges the capabilities, and whatever else depends on the release of Fabric.
 *
 * @param release the rules of the oldest Go peer or orderer; empty if the caller has named none
 */
record CapabilityRules(Transition change, Optional<FabricRules> release, Outlook outlook) {
    static final List<String> FIELDS = List.of(
            "Capabilities.capabilities", "Orderer/Capabilities.capabilities", "Application/Capabilities.capabilities");

    private static final Set<String> OF_ORDERERS = Set.of("V1_1", "V1_4_2", "V2_0");
    private static final String NAME_RELEASE =
            "give --fabric-release with the oldest release among the channel's Go peers and orderers";

    void check() throws RefusedException {
        for (String name : change.next().capabilities().names()) {
            RefusedException.require(
                    OF_ORDERERS.contains(name),
                    Transition.REFUSED,
                    "orderers do not support the orderer capability " + name);
        }
        checkLevel("/Channel", change.before().capabilities(), change.after().capabilities());
        checkLevel(
                "/Channel/Orderer", change.was().capabilities(), change.next().capabilities());
        checkLevel(
                "/Channel/Application",
                change.before().application().capabilities(),
                change.after().application().capabilities());
        if (change.after().capabilities().isBft()
                && !change.before().capabilities().isBft()) {
            RefusedException.require(
                    release.filter(CapabilityRules::isV2).isEmpty(),
                    Transition.REFUSED,
                    "Fabric v2.5 lacks the channel capability V3_0, so its orderers refuse the update and its peers would stop at it");
            if (release.isEmpty()) {
                outlook.doubt("the channel capability V3_0", "peers and orderers of Fabric v2.5 lack it", NAME_RELEASE);
            }
        }
        if (release.isEmpty() && change.after().dependsOnRelease()) {
            checkOtherReleases();
        }
    }

    private static boolean isV2(FabricRules rules) {
        return !rules.has(FabricRules.Change.V3_LIBRARIES);
    }

    private void checkLevel(String group, Capabilities was, Capabilities now) {
        String element = group + "/Capabilities";
        if (level(now).compareTo(level(was)) < 0) {
            outlook.doubt(
                    element,
                    "it falls below " + level(was) + ", and Fabric supports no way back",
                    "keep that capability");
        }
        Sets.difference(now.names(), was.names()).stream()
                .filter(name -> name.endsWith("EXPERIMENTAL"))
                .forEach(name -> outlook.doubt(element, name + " belongs to Fabric v1.1", "leave it out"));
    }

    /** The names of all known capabilities sort in the order of their releases. */
    private static String level(Capabilities capabilities) {
        return capabilities.names().isEmpty() ? "" : capabilities.names().getLast();
    }

    private void checkOtherReleases() {
        for (FabricRules rules : FabricRules.values()) {
            if (!(isV2(rules) && change.after().capabilities().isBft())) {
                change.before()
                        .under(rules)
                        .accepted()
                        .map(before -> before.followedBy(change.after().message()))
                        .filter(after -> !after.isAccepted())
                        .ifPresent(after -> outlook.doubt(
                                "Fabric " + rules,
                                "it refuses the new configuration: "
                                        + after.rejection().detail(),
                                NAME_RELEASE));
            }
        }
    }

    /** Orderers accept any application capability, whereas no peer reads such a configuration. The other checks go on without it. */
    static Config withKnownCapabilities(Config config, Outlook outlook) throws RefusedException {
        ConfigGroup application =
                config.getChannelGroup().getGroupsOrDefault("Application", ConfigGroup.getDefaultInstance());
        if (!application.containsValues("Capabilities")) {
            return config;
        }
        ConfigValue value = application.getValuesOrThrow("Capabilities");
        try {
            var required = org.hyperledger.fabric.protos.common.Capabilities.parseFrom(value.getValue());
            var known = required.toBuilder();
            for (String name : required.getCapabilitiesMap().keySet()) {
                if (!Capabilities.isKnownOfApplication(name)) {
                    outlook.harm(
                            "all peers stop at this block, because neither Grapevine nor Fabric v3.1 supports the application capability "
                                    + name);
                    known.removeCapabilities(name);
                }
            }
            ConfigGroup readable = application.toBuilder()
                    .putValues(
                            "Capabilities",
                            value.toBuilder()
                                    .setValue(known.build().toByteString())
                                    .build())
                    .build();
            return config.toBuilder()
                    .setChannelGroup(config.getChannelGroup().toBuilder().putGroups("Application", readable))
                    .build();
        } catch (InvalidProtocolBufferException e) {
            throw new RefusedException("malformed-config-value", "the application capabilities are malformed");
        }
    }
}
