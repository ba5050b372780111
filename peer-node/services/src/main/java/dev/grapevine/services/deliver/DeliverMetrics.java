package dev.grapevine.services.deliver;

import static dev.grapevine.proto.metrics.GrpcMetrics.DELIVER_BLOCKS_SENT;
import static dev.grapevine.proto.metrics.GrpcMetrics.DELIVER_REQUESTS_COMPLETED;
import static dev.grapevine.proto.metrics.GrpcMetrics.DELIVER_REQUESTS_RECEIVED;
import static dev.grapevine.proto.metrics.GrpcMetrics.DELIVER_STREAMS_CLOSED;
import static dev.grapevine.proto.metrics.GrpcMetrics.DELIVER_STREAMS_OPENED;

import dev.grapevine.proto.Meters;

/**
 * Fabric's metrics of one method of the Deliver service. As in Fabric, a request counts once its channel is found.
 *
 * @param dataType Fabric's name for what the method sends
 */
public record DeliverMetrics(Meters meters, String dataType) {
    static final DeliverMetrics NONE = new DeliverMetrics(Meters.NONE, "");
    static final String FILTERED = "filtered_block";

    /** One request of a stream. */
    record Request(Meters.Counter blocks, Meters.Counter successes, Meters.Counter failures) {}

    void opened() {
        DELIVER_STREAMS_OPENED.in(meters).increment();
    }

    void closed() {
        DELIVER_STREAMS_CLOSED.in(meters).increment();
    }

    /** The request keeps its counters, so that its end does not bring back the series of a channel that the peer has left. */
    Request received(String channel) {
        String filtered = Boolean.toString(dataType.equals(FILTERED));
        DELIVER_REQUESTS_RECEIVED.in(meters, channel, filtered, dataType).increment();
        return new Request(
                DELIVER_BLOCKS_SENT.in(meters, channel, filtered, dataType),
                DELIVER_REQUESTS_COMPLETED.in(meters, channel, filtered, dataType, "true"),
                DELIVER_REQUESTS_COMPLETED.in(meters, channel, filtered, dataType, "false"));
    }
}
