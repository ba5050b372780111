/** Checks beforehand whether Grapevine can replace a Go peer, for {@code grapevine doctor}. */
@NullMarked
package dev.grapevine.peer.takeover;

import org.jspecify.annotations.NullMarked;
