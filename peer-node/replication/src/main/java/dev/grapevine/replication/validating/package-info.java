/** Adds private data and the comparison of validation results to a channel of the gossip service. */
@NullMarked
package dev.grapevine.replication.validating;

import org.jspecify.annotations.NullMarked;
