/** {@code grapevine kubernetes} makes the objects that the Helm chart mounts. It runs on the caller's thread. */
@NullMarked
package dev.grapevine.cli.kubernetes;

import org.jspecify.annotations.NullMarked;
