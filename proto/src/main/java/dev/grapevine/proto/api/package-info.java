/** The annotations that mark what applications may use, and the exception with which every module refuses a request. */
@NullMarked
package dev.grapevine.proto.api;

import org.jspecify.annotations.NullMarked;
