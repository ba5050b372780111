package dev.grapevine.services;

import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import java.util.Optional;

/**
 * The leader of this node's organisation in a channel, as far as the node knows.
 *
 * @param leader empty while the node knows of no leader
 * @param ours whether this node itself leads
 */
public record Leadership(MspId organisation, Optional<PkiId> leader, boolean ours) {}
