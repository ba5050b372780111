/** Tells a file that is absent from one that cannot be read, and creates directories durably. */
@NullMarked
package dev.grapevine.base.files;

import org.jspecify.annotations.NullMarked;
