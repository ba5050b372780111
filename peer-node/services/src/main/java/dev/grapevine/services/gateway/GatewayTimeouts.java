package dev.grapevine.services.gateway;

import java.time.Duration;

/**
 * How long the gateway waits for other nodes.
 *
 * @param endorsement for one peer to run a chaincode
 * @param broadcast for one ordering node to accept a transaction
 */
public record GatewayTimeouts(Duration endorsement, Duration broadcast) {}
