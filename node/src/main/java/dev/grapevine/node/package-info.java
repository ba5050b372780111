/** Everything that each member of a network needs: threads, the loop, the folder, the server. */
@NullMarked
package dev.grapevine.node;

import org.jspecify.annotations.NullMarked;
