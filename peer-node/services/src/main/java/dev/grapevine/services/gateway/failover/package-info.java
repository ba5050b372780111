/** Finds the gateway's calls that have stalled, and starts others within the client's deadline. */
@NullMarked
package dev.grapevine.services.gateway.failover;

import org.jspecify.annotations.NullMarked;
