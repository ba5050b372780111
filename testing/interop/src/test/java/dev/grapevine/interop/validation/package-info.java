/** Unusual blocks for Go peers to validate. The module {@code ledger} checks the recorded results without Go. */
@NullMarked
package dev.grapevine.interop.validation;

import org.jspecify.annotations.NullMarked;
