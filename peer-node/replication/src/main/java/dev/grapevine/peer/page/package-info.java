/** The page on the operations endpoint that shows the network as a peer sees it. */
@NullMarked
package dev.grapevine.peer.page;

import org.jspecify.annotations.NullMarked;
