/** The pressure test, in which hundreds of clients send large values and long texts to one peer with a small heap. */
@NullMarked
package dev.grapevine.bank.pressure;

import org.jspecify.annotations.NullMarked;
