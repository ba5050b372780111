/** Describes the difference between two configurations of a channel in an operator's words. */
@NullMarked
package dev.grapevine.ledger.configuration;

import org.jspecify.annotations.NullMarked;
