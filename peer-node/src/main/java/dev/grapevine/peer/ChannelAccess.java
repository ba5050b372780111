package dev.grapevine.peer;

import dev.grapevine.cluster.admin.MemberAdmin;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.msp.Identity;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.peer.trust.ConfiguredTrust;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import dev.grapevine.services.AccessControl;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;

/**
 * Access control as Fabric has it: its default policy for each resource, or the one the channel's configuration gives. Policies
 * do not look at a clock; that a certificate has not expired is asked of every caller here.
 */
record ChannelAccess(ConfiguredTrust trust, Clock clock) implements AccessControl {
    private static final String WRITERS = "/Channel/Application/Writers";
    /** Where the default is not to let all readers. */
    private static final Map<String, String> DEFAULTS =
            Map.of("discovery", WRITERS, "peer/Propose", WRITERS, "gateway/Submit", "/Channel/Writers");

    private static final String APPLICATION = "/Channel/Application/";

    @Override
    public Optional<Rejection> checkLocal(LocalRole role, SignedData caller) {
        return refusal(
                role == LocalRole.ADMIN
                        ? trust.crypto().evaluateLocalAdmin(caller)
                        : trust.crypto().evaluateLocalMember(caller));
    }

    @Override
    public Optional<Rejection> checkChannel(ChannelId channel, String resource, SignedData caller) {
        return refusal(trust.crypto().evaluate(channel, policy(channel, resource), caller));
    }

    private String policy(ChannelId channel, String resource) {
        String standard = DEFAULTS.getOrDefault(resource, ChannelConfig.READERS);
        return trust.config(channel)
                .map(config -> config.application().acls().get(resource))
                .map(reference -> reference.startsWith("/") ? reference : APPLICATION + reference)
                .orElse(standard);
    }

    private Optional<Rejection> refusal(Verdict<Identity> verdict) {
        return MemberAdmin.refusal(verdict, clock);
    }
}
