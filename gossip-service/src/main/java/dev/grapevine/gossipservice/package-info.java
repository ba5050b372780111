/** Fabric's gossip service as a library, over an application's own ledger. Begin with {@link dev.grapevine.gossipservice.GossipService}. */
@NullMarked
package dev.grapevine.gossipservice;

import org.jspecify.annotations.NullMarked;
