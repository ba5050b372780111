/**
 * Declares every key of {@code core.yaml}, with one class for each section of docs/reference/configuration.md.
 *
 * <p>The declarations are in the lowest module because a cluster member must tell a peer's keys from misspelt ones,
 * although it lacks the modules that use them.
 */
@NullMarked
package dev.grapevine.base.settings;

import org.jspecify.annotations.NullMarked;
