/** Grapevine's metrics in a program that has Micrometer. */
@NullMarked
package dev.grapevine.micrometer;

import org.jspecify.annotations.NullMarked;
