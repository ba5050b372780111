package dev.grapevine.node;

import dev.grapevine.comm.CommConfig;
import dev.grapevine.data.WriteRules;
import dev.grapevine.discovery.DiscoveryConfig;
import dev.grapevine.gossip.pull.PullConfig;
import dev.grapevine.gossip.push.PushConfig;

/**
 * The settings of links, membership and gossip.
 *
 * @param writers who may write shared data
 */
public record MemberSettings(
        CommConfig comm, DiscoveryConfig discovery, PushConfig push, PullConfig pull, WriteRules writers) {
    /**
     * Fabric's defaults.
     *
     * @param endpoint where the members of our organisation reach us, {@code host:port}
     * @param bootstrap where some of them are
     */
    public static MemberSettings of(String endpoint, String... bootstrap) {
        return new MemberSettings(
                CommConfig.defaults(),
                DiscoveryConfig.defaults(endpoint).withBootstrap(bootstrap),
                PushConfig.defaults(),
                PullConfig.defaults(),
                WriteRules.NONE);
    }

    public MemberSettings withDiscovery(DiscoveryConfig changed) {
        return new MemberSettings(comm, changed, push, pull, writers);
    }

    public MemberSettings withWriters(WriteRules changed) {
        return new MemberSettings(comm, discovery, push, pull, changed);
    }
}
