/**
 * {@code gateway.Gateway}: all of Fabric for an application that knows this peer alone. It asks the peers that run a chaincode, hands
 * transactions to the ordering service, and tells from our own ledger what became of them. Answers and their errors are those of Fabric's
 * gateway, as the official client libraries show them.
 *
 * <p>Whatever waits here waits without a thread, for no longer than its settings say, and ends with the client's call.
 */
@NullMarked
package dev.grapevine.services.gateway;

import org.jspecify.annotations.NullMarked;
