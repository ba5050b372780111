package dev.grapevine.services.gateway.ordering;

import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.services.gateway.failover.RemoteNode;

/**
 * Another peer of this peer's organisation in a channel.
 *
 * @param credential with which this peer asks it for its route
 */
record Sibling(RemoteNode node, SignedData credential) {}
