/** Predicts whether the orderers accept a configuration update, and whether the channel still works afterwards. */
@NullMarked
package dev.grapevine.ledger.forecast;

import org.jspecify.annotations.NullMarked;
