/** The findings that a node has about itself. Probes, commands, metrics and the log render these, and judge nothing themselves. */
@NullMarked
package dev.grapevine.proto.health;

import org.jspecify.annotations.NullMarked;
