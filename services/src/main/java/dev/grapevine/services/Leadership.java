package dev.grapevine.services;

import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import java.util.Optional;

/**
 * The leader of this node's organisation in a channel, as far as the node knows.
 *
 * @param leader empty while it knows of none
 * @param ours whether it is this node itself
 */
public record Leadership(MspId organisation, Optional<PkiId> leader, boolean ours) {}
