/**
 * Reads a peer's {@code core.yaml} and the {@code CORE_…} variables into immutable records. The package
 * {@code dev.grapevine.base.settings} declares the keys.
 */
@NullMarked
package dev.grapevine.peer.config;

import org.jspecify.annotations.NullMarked;
