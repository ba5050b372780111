/** Admits a node's administrators. */
@NullMarked
package dev.grapevine.cluster.admin;

import org.jspecify.annotations.NullMarked;
