/** Holds the command {@code channel check-update}, and the manual's page on changing a channel, to Fabric's own programs. */
@NullMarked
package dev.grapevine.interop.update;

import org.jspecify.annotations.NullMarked;
