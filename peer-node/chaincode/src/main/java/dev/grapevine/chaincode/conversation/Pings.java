package dev.grapevine.chaincode.conversation;

import com.google.common.collect.Comparators;
import java.time.Duration;

/**
 * The HTTP/2 pings by which the peer notices that a chaincode's host has vanished.
 *
 * @param interval the silence after which the peer sends a ping
 * @param timeout how long the peer waits for the response before it closes the stream
 */
public record Pings(Duration interval, Duration timeout) {
    /** Chaincode servers close the connection of a client that pings more often. */
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    private static final Duration MARGIN = Duration.ofSeconds(20);

    /** The timeout also becomes a socket option, which counts milliseconds in 32 bits. */
    private static final Duration LONGEST_TRANSACTION = Duration.ofDays(24);

    /** A Node.js chaincode answers no ping while it computes, so a ping must wait longer than a transaction may take. */
    public static Pings outlasting(Duration executeTimeout) {
        return new Pings(
                INTERVAL, Comparators.min(executeTimeout, LONGEST_TRANSACTION).plus(MARGIN));
    }
}
