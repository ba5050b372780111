/** Recordings of what real peers have endorsed, and how to play them to this one's classes. */
@NullMarked
package dev.grapevine.laboratory.recording;

import org.jspecify.annotations.NullMarked;
