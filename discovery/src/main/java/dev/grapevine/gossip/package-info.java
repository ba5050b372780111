/**
 * Everything that peers say to each other whatever it is about: the dispatch of everything that comes in, the push, the pull, and the identities
 * of all.
 *
 * <p>{@link dev.grapevine.gossip.GossipNode} is the whole of it for one node. Channels stand on it through the port {@link
 * dev.grapevine.gossip.ChannelDispatch}; a node may do without any. All of it lives on the node's loop; signatures are checked on the
 * workers and their verdicts come back as events. Whatever a peer sends, no exception leaves a handler.
 */
@NullMarked
package dev.grapevine.gossip;

import org.jspecify.annotations.NullMarked;
