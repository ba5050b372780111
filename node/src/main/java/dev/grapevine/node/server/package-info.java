/** The gRPC server of a node: what it asks of every call, whichever service it is for. */
@NullMarked
package dev.grapevine.node.server;

import org.jspecify.annotations.NullMarked;
