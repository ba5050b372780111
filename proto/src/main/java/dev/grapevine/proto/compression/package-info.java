/** The compressed form in which blocks are stored, and sent between Grapevine peers. */
@NullMarked
package dev.grapevine.proto.compression;

import org.jspecify.annotations.NullMarked;
