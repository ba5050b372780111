package dev.grapevine.laboratory.bench.rig;

import dev.grapevine.cli.console.WrongUsage;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that divide a benchmark's network into two sites. */
public final class LineOptions {
    static final String NEEDS =
            "Two sites need ip, bridge, unshare and nsenter, a kernel with VXLAN, and either root or user namespaces.";

    private static final int USUAL_MBIT = 1000;
    private static final int MOST_LOSS_PERCENT = 20;
    private static final Duration LONGEST_ROUND_TRIP = Duration.ofSeconds(2);

    @Option(
            names = "--round-trip",
            paramLabel = "DURATION",
            description =
                    "The round-trip time of a line between the orderer's site and a far one, such as 100ms. " + NEEDS)
    private @Nullable Duration roundTrip;

    @Option(
            names = "--line-rate",
            paramLabel = "MBIT",
            description = "The line's Mbit/s in each direction (" + USUAL_MBIT + ").")
    private @Nullable Double rate;

    @Option(
            names = "--loss",
            paramLabel = "PERCENT",
            description = "The percentage of packets that the line drops in each direction (0).")
    private @Nullable Double loss;

    /** Returns the line, or nothing if there is only one site. */
    public Optional<Line> line() {
        if (roundTrip == null) {
            Usage.require(rate == null && loss == null, "--line-rate and --loss need a line; add --round-trip");
            return Optional.empty();
        }
        double mbit = Objects.requireNonNullElse(rate, (double) USUAL_MBIT);
        double percent = Objects.requireNonNullElse(loss, 0.0);
        if (roundTrip.toMillis() < 1 || roundTrip.compareTo(LONGEST_ROUND_TRIP) > 0) {
            throw new WrongUsage("--round-trip must be 1ms to " + LONGEST_ROUND_TRIP.toSeconds() + "s");
        }
        Usage.require(Double.isFinite(mbit) && mbit >= 1, "--line-rate must be at least 1");
        Usage.requireRange("--loss", percent, 0, MOST_LOSS_PERCENT);
        return Optional.of(new Line(roundTrip, mbit, percent));
    }
}
