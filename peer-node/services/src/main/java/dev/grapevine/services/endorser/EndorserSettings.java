package dev.grapevine.services.endorser;

import dev.grapevine.chaincode.endorse.EndorserMetrics;
import java.time.Duration;
import java.util.Optional;

/**
 * What an endorser admits.
 *
 * @param concurrency calls under way at once in the service that the proposals come through
 * @param timeWindow how far a proposal's timestamp may be from this peer's clock; empty for any distance
 */
public record EndorserSettings(int concurrency, Optional<Duration> timeWindow, EndorserMetrics metrics) {}
