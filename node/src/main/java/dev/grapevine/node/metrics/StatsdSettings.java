package dev.grapevine.node.metrics;

import dev.grapevine.proto.Endpoint;
import java.time.Duration;

/**
 * The StatsD server that receives a node's metrics ({@code metrics.statsd.*}).
 *
 * @param tcp whether the server listens on TCP rather than UDP
 * @param prefix begins every name; may be empty
 */
public record StatsdSettings(boolean tcp, Endpoint address, Duration writeInterval, String prefix) {}
