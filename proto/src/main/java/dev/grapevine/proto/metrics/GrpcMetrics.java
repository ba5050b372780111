package dev.grapevine.proto.metrics;

import dev.grapevine.proto.Meters.Counter;
import dev.grapevine.proto.Meters.Gauge;
import dev.grapevine.proto.Meters.Histogram;
import java.util.List;

/** The metrics of the calls and connections of the gRPC server. */
public final class GrpcMetrics {
    static final MetricSection SECTION = new MetricSection("gRPC server");

    public static final Metric<Counter> GRPC_SERVER_UNARY_REQUESTS_RECEIVED = SECTION.counter(
                    "grpc.server.unary_requests_received")
            .labels("service", "method")
            .alsoInFabric()
            .describedAs("Unary calls received on `peer.listenAddress`.");

    public static final Metric<Counter> GRPC_SERVER_STREAM_REQUESTS_RECEIVED = SECTION.counter(
                    "grpc.server.stream_requests_received")
            .labels("service", "method")
            .alsoInFabric()
            .describedAs("Streaming calls received on `peer.listenAddress`.");

    public static final Metric<Counter> GRPC_SERVER_UNARY_REQUESTS_COMPLETED = SECTION.counter(
                    "grpc.server.unary_requests_completed")
            .labels("service", "method", "code")
            .alsoInFabric()
            .describedAs("Unary calls that have ended.");

    public static final Metric<Counter> GRPC_SERVER_STREAM_REQUESTS_COMPLETED = SECTION.counter(
                    "grpc.server.stream_requests_completed")
            .labels("service", "method", "code")
            .alsoInFabric()
            .describedAs("Streaming calls that have ended.");

    public static final Metric<Histogram> GRPC_SERVER_UNARY_REQUEST_DURATION = SECTION.histogram(
                    "grpc.server.unary_request_duration")
            .labels("service", "method", "code")
            .alsoInFabric()
            .describedAs("Seconds from the start of a unary call to its end.");

    public static final Metric<Histogram> GRPC_SERVER_STREAM_REQUEST_DURATION = SECTION.histogram(
                    "grpc.server.stream_request_duration")
            .labels("service", "method", "code")
            .alsoInFabric()
            .describedAs("Seconds from the start of a streaming call to its end.");

    public static final Metric<Counter> GRPC_SERVER_STREAM_MESSAGES_RECEIVED = SECTION.counter(
                    "grpc.server.stream_messages_received")
            .labels("service", "method")
            .alsoInFabric()
            .describedAs("Messages received in streaming calls.");

    public static final Metric<Counter> GRPC_SERVER_STREAM_MESSAGES_SENT = SECTION.counter(
                    "grpc.server.stream_messages_sent")
            .labels("service", "method")
            .alsoInFabric()
            .describedAs("Messages sent in streaming calls.");

    public static final Metric<Gauge> GRPC_SERVER_WAITING_REQUESTS = SECTION.gauge("grpc.server.waiting_requests")
            .describedAs("Complete requests that [wait for memory](limits.md#requests-that-wait).");

    public static final Metric<Histogram> GRPC_SERVER_REQUEST_WAIT_DURATION = SECTION.histogram(
                    "grpc.server.request_wait_duration")
            .buckets(List.of(.01, .1, .5, 1.0, 2.5, 5.0, 10.0, 20.0, 30.0))
            .describedAs(
                    "Time that each request above 32 KiB has waited for memory, until it was served or its call ended.");

    public static final Metric<Gauge> GRPC_SERVER_SPOOL_BYTES = SECTION.gauge("grpc.server.spool_bytes")
            .describedAs("Size of the requests in the [spool](limits.md#large-requests).");

    public static final Metric<Counter> GRPC_COMM_CONN_OPENED = SECTION.counter("grpc.comm.conn_opened")
            .alsoInFabric()
            .describedAs("Inbound connections that were opened on `peer.listenAddress`.");

    public static final Metric<Counter> GRPC_COMM_CONN_CLOSED = SECTION.counter("grpc.comm.conn_closed")
            .alsoInFabric()
            .describedAs("Inbound connections that were closed on `peer.listenAddress`.");

    public static final Metric<Counter> DELIVER_STREAMS_OPENED = SECTION.counter("deliver.streams_opened")
            .alsoInFabric()
            .describedAs("Streams that clients have opened to the Deliver service.");

    public static final Metric<Counter> DELIVER_STREAMS_CLOSED = SECTION.counter("deliver.streams_closed")
            .alsoInFabric()
            .describedAs("Streams of the Deliver service that have ended.");

    public static final Metric<Counter> DELIVER_REQUESTS_RECEIVED = SECTION.counter("deliver.requests_received")
            .labels("channel", "filtered", "data_type")
            .alsoInFabric()
            .describedAs(
                    "Deliver requests for a joined channel. The data type is `block`, `filtered_block` or `block_and_pvtdata`.");

    public static final Metric<Counter> DELIVER_REQUESTS_COMPLETED = SECTION.counter("deliver.requests_completed")
            .labels("channel", "filtered", "data_type", "success")
            .alsoInFabric()
            .describedAs(
                    "Deliver requests that have ended. As in Fabric, a request whose client has disconnected is no success.");

    public static final Metric<Counter> DELIVER_BLOCKS_SENT = SECTION.counter("deliver.blocks_sent")
            .labels("channel", "filtered", "data_type")
            .alsoInFabric()
            .describedAs("Blocks that the Deliver service has sent.");

    private GrpcMetrics() {}
}
