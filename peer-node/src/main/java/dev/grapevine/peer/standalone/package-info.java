/** A peer that has its process to itself: its operations endpoint, its probes and the renewal of its certificates. */
@NullMarked
package dev.grapevine.peer.standalone;

import org.jspecify.annotations.NullMarked;
