/** The journal of what clients have observed, and the checks that read it. Nothing here uses the network. */
@NullMarked
package dev.grapevine.bank.checks;

import org.jspecify.annotations.NullMarked;
