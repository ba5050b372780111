/** These annotations mark the types and members that applications may use. */
@NullMarked
package dev.grapevine.proto.api;

import org.jspecify.annotations.NullMarked;
