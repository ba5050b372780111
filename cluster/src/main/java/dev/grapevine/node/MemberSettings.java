package dev.grapevine.node;

import dev.grapevine.comm.CommConfig;
import dev.grapevine.data.WriteRules;
import dev.grapevine.discovery.DiscoveryConfig;
import dev.grapevine.gossip.pull.PullConfig;
import dev.grapevine.gossip.push.PushConfig;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;

/**
 * The settings of a member without channels.
 *
 * @param comm the connections between members
 * @param discovery membership and failure detection
 * @param push the settings of pushes
 * @param pull the settings of pulls
 * @param writers the write policies of shared data
 */
@PublicApi
public record MemberSettings(
        CommConfig comm, DiscoveryConfig discovery, PushConfig push, PullConfig pull, WriteRules writers) {

    @Internal
    public MemberSettings {}

    /**
     * Returns the defaults.
     *
     * @param endpoint the {@code host:port} at which the member's own organisation reaches it
     * @param bootstrap the addresses of members to dial at startup
     */
    public static MemberSettings of(String endpoint, String... bootstrap) {
        return new MemberSettings(
                CommConfig.defaults(),
                DiscoveryConfig.defaults(endpoint).withBootstrap(bootstrap),
                PushConfig.defaults(),
                PullConfig.defaults(),
                WriteRules.NONE);
    }

    /** Returns a copy with other settings for membership. */
    public MemberSettings withDiscovery(DiscoveryConfig changed) {
        return new MemberSettings(comm, changed, push, pull, writers);
    }

    /** Returns a copy with other write policies. */
    public MemberSettings withWriters(WriteRules changed) {
        return new MemberSettings(comm, discovery, push, pull, changed);
    }
}
