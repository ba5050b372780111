/** Reads and writes protobuf fields as Go does. */
@NullMarked
package dev.grapevine.crypto.wire;

import org.jspecify.annotations.NullMarked;
