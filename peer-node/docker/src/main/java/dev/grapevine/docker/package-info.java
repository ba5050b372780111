/** Builds and runs chaincode with a Docker engine, under the image and container names of a Go peer. */
@NullMarked
package dev.grapevine.docker;

import org.jspecify.annotations.NullMarked;
