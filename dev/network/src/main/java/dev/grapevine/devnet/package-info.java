/**
 * A whole Fabric network in one process, for development and tests. {@link dev.grapevine.devnet.DevNetwork} is the entry point.
 *
 * <p>Each subpackage of {@code devnet} uses only those before it in this order: {@code support}, {@code runner}, {@code layout}, {@code ca},
 * {@code build}, {@code contract}, {@code check}, {@code agent}, {@code report}, {@code nodes}.
 */
@NullMarked
package dev.grapevine.devnet;

import org.jspecify.annotations.NullMarked;
