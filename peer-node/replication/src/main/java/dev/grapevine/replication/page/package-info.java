/** The page on the operations endpoint that shows the network as a peer sees it. */
@NullMarked
package dev.grapevine.replication.page;

import org.jspecify.annotations.NullMarked;
