package dev.grapevine.cli.update;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.config.Capabilities;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.config.ModPolicy;
import dev.grapevine.crypto.config.OrdererSection;
import dev.grapevine.crypto.config.SignedUpdate;
import dev.grapevine.crypto.config.UpdatePreview;
import dev.grapevine.ledger.configuration.ConfigChanges;
import dev.grapevine.ledger.configuration.ConfigChanges.Change;
import dev.grapevine.proto.RefusedException;
import dev.grapevine.proto.Verdict;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Config;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.ConfigValue;

/**
 * All that the command predicts of an update.
 *
 * @param aftermath the channel afterwards, or why the orderers refuse the update whoever signs it
 */
record Forecast(
        ChannelState state,
        List<Change> changes,
        Signatures signatures,
        Verdict<Aftermath> aftermath,
        Outlook outlook) {

    /**
     * The channel after an accepted update.
     *
     * @param chaincodes the obstacles of each chaincode
     * @param locks why the channel cannot be changed any more; empty if it can
     */
    record Aftermath(Roster roster, SortedMap<String, List<String>> chaincodes, List<String> locks) {}

    static Forecast of(ChannelState state, SignedUpdate signed, List<KnownMember> given, Instant now) {
        ChannelConfig before = state.config();
        Verdict<UpdatePreview> preview = before.preview(signed.update());
        Signatures signatures = Signatures.of(
                before,
                signed.signatures(),
                preview.accepted().map(UpdatePreview::modPolicies).orElse(List.of()));
        List<KnownMember> found = Stream.of(
                        given.stream(),
                        state.members().stream(),
                        signatures.present().stream().map(Signatures.Present::signer))
                .flatMap(members -> members)
                .toList();
        Outlook outlook = new Outlook();
        Verdict<Aftermath> aftermath = Verdict.of(() -> {
            ChannelConfig after = before.followedBy(
                            withKnownCapabilities(preview.demand().result(), outlook))
                    .demand();
            new OrdererRules(orderers(before), orderers(after), now).check(signed, after, outlook);
            Roster roster = Roster.of(before, after, found);
            checkSubmittable(roster, preview.value(), signatures);
            return predict(state, roster, outlook);
        });
        List<Change> changes = preview.accepted()
                .map(it -> ConfigChanges.between(before.message(), it.result()))
                .orElse(List.of());
        return new Forecast(state, changes, signatures, aftermath, aftermath.isAccepted() ? outlook : new Outlook());
    }

    boolean isInvalid() {
        return !aftermath.isAccepted();
    }

    boolean isHarmful() {
        return !outlook.harms().isEmpty();
    }

    private static OrdererSection orderers(ChannelConfig config) throws RefusedException {
        return config.orderer()
                .orElseThrow(
                        () -> new RefusedException("no-orderer-section", "the configuration has no orderer section"));
    }

    /** Orderers accept any application capability, whereas no peer reads such a configuration. The other checks go on without it. */
    private static Config withKnownCapabilities(Config config, Outlook outlook) throws RefusedException {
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

    /** Refuses an update that the present configuration lets nobody sign, or no orderer order. */
    private static void checkSubmittable(Roster roster, UpdatePreview preview, Signatures signatures)
            throws RefusedException {
        ChannelConfig before = roster.before();
        for (ModPolicy needed : preview.modPolicies()) {
            Optional<String> obstacle = roster.ofAnybody(before).obstacle(needed.policy());
            if (obstacle.isPresent() && signatures.missing().containsKey(needed.path())) {
                throw new RefusedException(
                        "unauthorised-config-update",
                        "nobody can change " + needed.element() + ": the policy " + needed.path() + " "
                                + obstacle.get());
            }
        }
        Optional<String> blockage = new PolicyEffects(roster, before).ordererBlockage();
        if (blockage.isPresent()) {
            throw new RefusedException("refused-by-orderers", blockage.get());
        }
    }

    private static Aftermath predict(ChannelState state, Roster roster, Outlook outlook) {
        PolicyEffects before = new PolicyEffects(roster, roster.before());
        PolicyEffects after = new PolicyEffects(roster, roster.after());
        new MemberEffects(roster, outlook).check();
        SortedMap<String, List<String>> chaincodes = after.ofChaincodes(state.chaincodes());
        before.ofChaincodes(state.chaincodes()).forEach((name, old) -> {
            List<String> obstacles = chaincodes.getOrDefault(name, List.of());
            if (obstacles.size() > old.size()) {
                obstacles.forEach(obstacle -> outlook.harm("the chaincode " + name + ": " + obstacle));
            }
        });
        Map<String, String> failedBefore = before.failures();
        after.failures().forEach((failure, why) -> {
            if (!failedBefore.containsKey(failure)) {
                outlook.harm(failure + ": " + why);
            }
        });
        List<String> locks = locks(before, after, outlook);
        noteLimits(state, roster, outlook);
        return new Aftermath(roster, chaincodes, locks);
    }

    private static List<String> locks(PolicyEffects before, PolicyEffects after, Outlook outlook) {
        List<String> locks = new ArrayList<>();
        after.ordererBlockage().ifPresent(locks::add);
        after.sizeBlockage().ifPresent(locks::add);
        locks.forEach(lock -> outlook.harm("the orderers accept no further update: " + lock));
        Set<String> frozenBefore = before.frozen().stream()
                .flatMap(frozen -> frozen.elements().stream())
                .collect(Collectors.toSet());
        for (PolicyEffects.Frozen frozen : after.frozen()) {
            if (!frozenBefore.containsAll(frozen.elements())) {
                outlook.harm(frozen.toString());
            }
            if (frozen.locksChannel()) {
                locks.add(frozen.toString());
            }
        }
        return locks;
    }

    private static void noteLimits(ChannelState state, Roster roster, Outlook outlook) {
        state.unchecked().forEach(outlook::unchecked);
        ChannelConfig before = roster.before();
        ChannelConfig after = roster.after();
        if (!before.capabilities().names().containsAll(after.capabilities().names())
                || !before.application()
                        .capabilities()
                        .names()
                        .containsAll(after.application().capabilities().names())) {
            outlook.unchecked(
                    "whether all Go peers and orderers are new enough for the capabilities, such as Fabric v3 for V3_0");
        }
        if (roster.members().stream().noneMatch(roster::isOrderer)) {
            outlook.unchecked(
                    "the orderers' identities, because none has signed the block; name them with --certificate");
        }
        outlook.unchecked("identities other than the " + roster.members().size()
                + " known ones, such as clients and offline peers");
        outlook.unchecked("key-level endorsement policies, and whether anybody answers at new addresses");
    }
}
