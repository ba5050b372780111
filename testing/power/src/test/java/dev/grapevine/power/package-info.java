/** Cuts the power of a real file system while a peer works on it. testing/README.md describes the test. */
@NullMarked
package dev.grapevine.power;

import org.jspecify.annotations.NullMarked;
