/** {@code grapevine simulate}. */
@NullMarked
package dev.grapevine.laboratory.simulate;

import org.jspecify.annotations.NullMarked;
