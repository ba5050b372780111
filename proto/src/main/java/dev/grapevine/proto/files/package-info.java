/** Tells a file that is absent from one that cannot be read. */
@NullMarked
package dev.grapevine.proto.files;

import org.jspecify.annotations.NullMarked;
