/** Describes a network on one machine: its organisations, the files of their members, and the profiles of its channels. */
@NullMarked
package dev.grapevine.crypto.network;

import org.jspecify.annotations.NullMarked;
