package dev.grapevine.laboratory.bench.network;

import dev.grapevine.laboratory.bench.rig.Place;
import dev.grapevine.laboratory.bench.rig.Usage;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say which loads run, and for how long. */
final class Schedule {
    /** Many more clients would transfer the same asset at once. */
    private static final int MOST_CLIENTS = 10_000;

    private static final int MOST_ORGANISATIONS = 50;

    @Option(
            names = "--workloads",
            paramLabel = "WORKLOAD",
            split = ",",
            description =
                    "The workloads, separated by commas: ${COMPLETION-CANDIDATES}. The default is all but scans, which only Grapevine's modes run. The first one also runs after the restarts and in the overload.")
    List<Workload> workloads = List.copyOf(EnumSet.complementOf(EnumSet.of(Workload.SCANS)));

    @Option(
            names = "--duration",
            paramLabel = "DURATION",
            defaultValue = "20s",
            description = "How long each workload and the overload are measured (${DEFAULT-VALUE}).")
    Duration duration;

    @Option(
            names = "--cold-time",
            paramLabel = "DURATION",
            defaultValue = "60s",
            description =
                    "How long the peers are measured after each of two restarts (${DEFAULT-VALUE}). With 0s, they do not restart.")
    Duration coldTime;

    @Option(
            names = "--warm-up-time",
            paramLabel = "DURATION",
            defaultValue = "4m",
            description = "How long the workloads run in turn between that and their measurement (${DEFAULT-VALUE}).")
    Duration warmUpTime;

    @Option(
            names = "--rate",
            paramLabel = "R",
            defaultValue = "100",
            description =
                    "Transactions per second after the first restart, and beside listeners, replays or a hanging organisation (${DEFAULT-VALUE}).")
    double rate;

    @Option(
            names = "--clients",
            paramLabel = "N",
            defaultValue = "900",
            description =
                    "The most concurrent clients (${DEFAULT-VALUE}). For more than 1000, set CORE_PEER_LIMITS_CONCURRENCY_GATEWAYSERVICE above half of them.")
    int clients;

    @Option(
            names = "--organisations",
            paramLabel = "N",
            defaultValue = "2",
            description =
                    "The organisations, each with one peer (${DEFAULT-VALUE}). With three or more, endorsements are also measured while one organisation's chaincode hangs.")
    int organisations;

    @Option(
            names = "--listeners",
            paramLabel = "N",
            description = "Also measure the first peer with this many listeners of each kind in turn.")
    int listeners;

    @Option(
            names = "--listener-kinds",
            paramLabel = "KIND",
            split = ",",
            description =
                    "The kinds, separated by commas: ${COMPLETION-CANDIDATES}. The default is all but large, which sends a block of 2 MB to each listener.")
    List<Listeners.Kind> listenerKinds = List.copyOf(EnumSet.complementOf(EnumSet.of(Listeners.Kind.LARGE)));

    @Option(
            names = "--replays",
            paramLabel = "N",
            description = "Also measure evaluations while this many clients replay all chaincode events.")
    int replays;

    @Option(
            names = "--rolling-restart",
            description =
                    "Measure only a rolling restart of two peers in each organisation, at --rate. Each restart begins when the last peer is ready, and at least --duration after the one before.")
    boolean rollingRestart;

    @Option(
            names = "--only",
            paramLabel = "PHASE",
            description =
                    "Measure only one phase: cold-steady, or ordinary, which is 10 transactions a second after --rate for --warm-up-time.")
    @Nullable
    SinglePhase only;

    /** The phases that can be measured without the others. */
    enum SinglePhase {
        COLD_STEADY,
        ORDINARY;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    int peers() {
        return organisations * peersPerOrganisation();
    }

    int peersPerOrganisation() {
        return rollingRestart ? 2 : 1;
    }

    /** Rich queries change how a peer stores all values, so they are on only if a workload needs them. */
    boolean needsRichQueries() {
        return workloads.contains(Workload.SCANS);
    }

    /** Both kinds of peer get the gateway's limit of Fabric's sample file, and room for the event streams. */
    Map<String, String> variables(Place bootstrap) {
        String limit = "CORE_PEER_LIMITS_CONCURRENCY_GATEWAYSERVICE";
        return Map.of(
                limit,
                System.getenv().getOrDefault(limit, String.valueOf(500 + Math.max(listeners, replays))),
                "CORE_PEER_GOSSIP_BOOTSTRAP",
                bootstrap.endpoint().toString(),
                "CORE_LEDGER_STATE_STATEDATABASE",
                needsRichQueries() ? "CouchDB" : "goleveldb");
    }

    void check() {
        Usage.require(!workloads.isEmpty(), "--workloads must name a workload");
        Usage.require(duration.toSeconds() >= 1, "--duration must be at least 1s");
        Usage.require(
                !coldTime.isNegative() && !warmUpTime.isNegative(),
                "--cold-time and --warm-up-time must not be negative");
        Usage.requireRange("--rate", rate, 1, MOST_CLIENTS);
        Usage.require(only == null || !rollingRestart, "--only cannot be combined with --rolling-restart");
        Usage.require(
                only != SinglePhase.COLD_STEADY || !coldTime.isZero(),
                "--only cold-steady needs a --cold-time above 0s");
        Usage.requireRange("--organisations", organisations, 2, MOST_ORGANISATIONS);
        Usage.requireRange("--clients", clients, organisations, MOST_CLIENTS);
        Usage.requireRange("--listeners", listeners, 0, MOST_CLIENTS);
        Usage.requireRange("--replays", replays, 0, MOST_CLIENTS);
    }
}
