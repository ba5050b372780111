/** A cluster for programs that want no ledger. {@link dev.grapevine.cluster.Cluster} is where to begin. */
@NullMarked
package dev.grapevine.cluster;

import org.jspecify.annotations.NullMarked;
