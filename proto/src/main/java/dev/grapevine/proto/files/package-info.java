/** Tells a file that is absent from one that cannot be read, and creates directories durably. */
@NullMarked
package dev.grapevine.proto.files;

import org.jspecify.annotations.NullMarked;
