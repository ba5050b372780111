package dev.grapevine.ledger.forecast;

import com.google.common.collect.Maps;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.config.ModPolicy;
import dev.grapevine.crypto.config.SignedUpdate;
import dev.grapevine.crypto.config.UpdatePreview;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.ledger.configuration.ConfigChanges;
import dev.grapevine.ledger.configuration.ConfigChanges.Change;
import dev.grapevine.ledger.forecast.KnownChannel.Gap;
import dev.grapevine.proto.RefusedException;
import dev.grapevine.proto.Verdict;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.ConfigPolicy;
import org.hyperledger.fabric.protos.common.ConfigValue;

/**
 * All that is predicted of an update.
 *
 * @param aftermath the channel afterwards, or why there is none
 */
public record Forecast(
        KnownChannel channel,
        List<Change> changes,
        Signatures signatures,
        Verdict<Aftermath> aftermath,
        Outlook outlook) {
    private static final String OLDER_CONFIGURATION = "older-configuration";

    /** The verdict on an update. The first constant that applies counts. */
    public enum Result {
        /** The orderers refuse it, whoever signs. */
        INVALID,
        /** Something stops working as a side effect. */
        HARMFUL,
        /** No rule vouches for some element, or the configuration is older than the update expects. */
        UNCERTAIN,
        OK
    }

    /**
     * The channel after an accepted update.
     *
     * @param chaincodes the obstacles of each chaincode
     */
    public record Aftermath(Roster roster, SortedMap<String, List<String>> chaincodes) {}

    /**
     * Applies all rules to an update.
     *
     * @param given further members that the caller knows of
     * @param release the rules of the oldest Go peer or orderer, under which the channel's configuration has been read
     */
    public static Forecast of(
            KnownChannel channel,
            SignedUpdate signed,
            List<KnownMember> given,
            Optional<FabricRules> release,
            Instant now) {
        ChannelConfig before = channel.config();
        Verdict<UpdatePreview> preview = before.preview(signed.update());
        Signatures signatures = Signatures.of(
                before,
                signed.signatures(),
                preview.accepted().map(UpdatePreview::modPolicies).orElse(List.of()));
        Outlook outlook = new Outlook();
        Optional<String> ahead = VersionGap.aheadOf(before, signed.update())
                .filter(element ->
                        signed.update().getChannelId().equals(before.channel().name()));
        if (ahead.isPresent() && !preview.isAccepted()) {
            outlook.doubt(
                    ahead.get(),
                    "the update expects a later version than block " + channel.configBlock() + " has",
                    "give the orderers' newest configuration with --config-block, since peers get no blocks in maintenance mode");
            return new Forecast(
                    channel, List.of(), signatures, Verdict.rejected(OLDER_CONFIGURATION, ahead.get()), outlook);
        }
        List<KnownMember> found = Stream.of(
                        given.stream(),
                        channel.members().stream(),
                        signatures.present().stream().map(Signatures.Present::signer))
                .flatMap(members -> members)
                .toList();
        Verdict<Aftermath> aftermath = Verdict.of(() -> {
            ChannelConfig after = before.followedBy(CapabilityRules.withKnownCapabilities(
                            preview.demand().result(), outlook))
                    .demand();
            Transition change = Transition.of(before, after, now);
            Roster roster = Roster.of(change, found);
            new CapabilityRules(change, release, outlook).check();
            new OrdererRules(change, outlook).check(signed.update(), roster);
            checkSubmittable(roster, preview.value(), signatures);
            return predict(channel, change, roster, outlook);
        });
        List<Change> changes = preview.accepted()
                .map(it -> ConfigChanges.between(before.message(), it.result()))
                .orElse(List.of());
        return new Forecast(channel, changes, signatures, aftermath, aftermath.isAccepted() ? outlook : new Outlook());
    }

    public Result result() {
        if (!aftermath.isAccepted()) {
            return aftermath.rejection().reason().equals(OLDER_CONFIGURATION) ? Result.UNCERTAIN : Result.INVALID;
        }
        if (!outlook.harms().isEmpty()) {
            return Result.HARMFUL;
        }
        return outlook.doubts().isEmpty() ? Result.OK : Result.UNCERTAIN;
    }

    /** Whether the channel can be changed again after the update; empty if the rules cannot tell. */
    public Optional<Boolean> isChangeable() {
        if (!outlook.locks().isEmpty()) {
            return Optional.of(false);
        }
        return aftermath.isAccepted() && outlook.doubts().isEmpty() ? Optional.of(true) : Optional.empty();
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
        Optional<String> blockage = new PolicyUse(roster, before).ordererBlockage();
        if (blockage.isPresent()) {
            throw new RefusedException(Transition.REFUSED, blockage.get());
        }
    }

    private static Aftermath predict(KnownChannel channel, Transition change, Roster roster, Outlook outlook) {
        new MspEffects(roster, channel, outlook).check();
        new MemberEffects(roster, outlook).check();
        SortedMap<String, List<String>> chaincodes = new PolicyEffects(roster, channel, outlook).check();
        new AddressRules(change, outlook).check();
        new AclRules(change, outlook).check();
        ConfigTree before = ConfigTree.of(change.before());
        ConfigTree after = ConfigTree.of(change.after());
        Coverage.check(before, after, outlook);
        boolean concernsMembers = !membership(before).equals(membership(after));
        channel.gaps().forEach((gap, why) -> {
            if (concernsMembers || gap == Gap.LATER_CONFIGURATIONS) {
                outlook.unchecked(gap.subject() + ": " + why);
            }
        });
        return new Aftermath(roster, chaincodes);
    }

    /** Returns the parts of a configuration on which the rights of peers and the policies of chaincodes depend. */
    private static List<Map<String, ?>> membership(ConfigTree tree) {
        return List.of(
                Maps.transformValues(tree.policies(), ConfigPolicy::getPolicy),
                Maps.transformValues(
                        Maps.filterKeys(tree.values(), path -> path.endsWith("/MSP")), ConfigValue::getValue));
    }
}
