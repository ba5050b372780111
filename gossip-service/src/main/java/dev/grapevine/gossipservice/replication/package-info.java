/**
 * A ledger peer on its loop: the protocol modules wired together, the joined channels, and the one place where a configuration
 * block takes effect. What the world looks like (transport, ledgers, ordering service, trust) comes in through {@link
 * dev.grapevine.gossipservice.replication.PeerPorts}, so that the simulator runs these very classes.
 */
@NullMarked
package dev.grapevine.gossipservice.replication;

import org.jspecify.annotations.NullMarked;
