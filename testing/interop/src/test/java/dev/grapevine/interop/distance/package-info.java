/** Runs a network whose orderers, peers and clients are all far from each other. */
@NullMarked
package dev.grapevine.interop.distance;

import org.jspecify.annotations.NullMarked;
