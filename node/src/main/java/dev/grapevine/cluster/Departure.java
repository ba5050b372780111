package dev.grapevine.cluster;

import dev.grapevine.proto.api.PublicApi;

/**
 * A member is no longer in the cluster.
 *
 * @param failed whether it has stopped responding without a leave message, as after a crash or in a partition
 */
@PublicApi
public record Departure(ClusterMember member, boolean failed) {}
