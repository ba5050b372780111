/** Finds out why others do not see a peer: from its files, by calling its neighbours as it would, and by having them call it. */
@NullMarked
package dev.grapevine.node.doctor;

import org.jspecify.annotations.NullMarked;
