/**
 * The services that clients of a Fabric peer call, one in each package below. This package has what the services share: channels, peers
 * and access control as they see them. Calls run on the server's executor, so everything here is safe from any thread.
 */
@NullMarked
package dev.grapevine.services;

import org.jspecify.annotations.NullMarked;
