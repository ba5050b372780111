/**
 * Finds the peers to ask for endorsements: from the definitions of chaincodes, their policies and the peers that are there follow the
 * combinations of peers whose signatures suffice. {@link dev.grapevine.services.plan.EndorsementPlanner} is the entry.
 */
@NullMarked
package dev.grapevine.services.plan;

import org.jspecify.annotations.NullMarked;
