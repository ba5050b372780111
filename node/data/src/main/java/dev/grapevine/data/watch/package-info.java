/** Turns the entries of a collection into the changes that an application's listener hears. */
@NullMarked
package dev.grapevine.data.watch;

import org.jspecify.annotations.NullMarked;
