/**
 * Declares every metric that Grapevine reports. The exporters and the reference in {@code docs/reference/metrics.md} read
 * these declarations. They lie below all modules, because an exporter receives only a metric's name and looks it up.
 */
@NullMarked
package dev.grapevine.proto.metrics;

import org.jspecify.annotations.NullMarked;
