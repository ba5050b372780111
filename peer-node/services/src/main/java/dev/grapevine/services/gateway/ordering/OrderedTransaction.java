package dev.grapevine.services.gateway.ordering;

import dev.grapevine.proto.ChannelId;
import java.time.Duration;

/**
 * A transaction that the ordering service has accepted.
 *
 * @param height the ledger's height before the submission
 * @param roundTrip the response time of the channel's farthest orderer, or zero if none has responded lately
 */
public record OrderedTransaction(ChannelId channel, long height, Duration roundTrip) {}
