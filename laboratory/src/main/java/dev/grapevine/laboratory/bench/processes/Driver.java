package dev.grapevine.laboratory.bench.processes;

import dev.grapevine.crypto.config.OrdererSection.BatchLimits;
import dev.grapevine.laboratory.bench.rig.Mode;
import dev.grapevine.laboratory.bench.rig.Network;
import dev.grapevine.laboratory.bench.rig.Place;
import dev.grapevine.laboratory.bench.rig.Report;
import dev.grapevine.laboratory.bench.rig.RunOptions;
import dev.grapevine.laboratory.bench.rig.Supervisor;
import dev.grapevine.laboratory.bench.rig.Testbed;
import dev.grapevine.laboratory.bench.rig.ValidChains;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Measures the modes one after the other, each with a new orderer and new peers. */
final class Driver {
    private static final int REHEARSAL_BLOCKS = 300;
    private static final int MAX_BLOCK_BYTES = 10 << 20;
    /** Only the chaincode's definition waits for this timeout. Every other block is cut by its number of transactions. */
    private static final Duration BATCH_TIMEOUT = Duration.ofSeconds(2);

    private final Plan plan;
    private final Testbed testbed;
    private final Path directory;
    private final RunOptions programs;
    private final Consumer<String> progress;
    private final List<Place> places = new ArrayList<>();
    private final ValidChains chain;
    private final Workload workload;

    Driver(Plan plan, Testbed testbed, Path directory, RunOptions programs, Consumer<String> progress)
            throws IOException {
        this.plan = plan;
        this.testbed = testbed;
        this.directory = directory;
        this.programs = programs;
        this.progress = progress;
        for (int peer = 0; peer < plan.peers; peer++) {
            places.add(testbed.place(peer, 1, peer));
        }
        Path keys = directory.resolve("keys");
        BatchLimits batch = new BatchLimits(plan.transactions, MAX_BLOCK_BYTES, MAX_BLOCK_BYTES, BATCH_TIMEOUT);
        this.chain = Testbed.generate(keys, testbed.describe(keys, 2, plan.peers), places, List.of(batch));
        this.workload = new Workload(chain, plan.transactions);
    }

    /** Returns the fields of the report. */
    Map<String, Object> run(List<Mode> modes) throws IOException {
        progress.accept("signing the transactions");
        workload.prepare(Workload.FIRST_BLOCK + plan.blocks());
        rehearse();
        Map<String, Object> report = new LinkedHashMap<>();
        report.put("peers", plan.peers);
        report.put("transactions_per_block", plan.transactions);
        report.put("blocks_per_s", plan.rate);
        report.put("cold_blocks", plan.cold);
        report.put("warm_up_blocks", plan.warmUp);
        report.put("warm_blocks", plan.warm);
        report.put("network", testbed.namespaces().isPresent() ? "namespaces" : "loopback");
        report.put("modes", Report.ofModes(modes, this::measure));
        report.put("notes", notes(modes));
        progress.accept("done");
        return report;
    }

    /** Compiles the driver's own code, which would otherwise slow the cold blocks of the first mode alone. */
    private void rehearse() throws IOException {
        try (Network orderer = new Network(chain, directory.resolve("rehearsal"), null);
                Traffic traffic = new Traffic(chain, workload, plan.rate)) {
            for (int block = 0; block < Math.min(REHEARSAL_BLOCKS, plan.blocks()); block++) {
                traffic.send();
                traffic.finish();
            }
        }
        // The signed transactions move to the old generation now, and not during a measurement.
        System.gc();
    }

    private void measure(Mode mode, Map<String, Object> figures) throws IOException {
        Consumer<String> ofMode = text -> progress.accept(mode + ": " + text);
        ofMode.accept("starting the orderer and " + plan.peers + " peers");
        try (Network network = new Network(chain, directory.resolve(mode.toString()), programs.goOrderer());
                Traffic traffic = new Traffic(chain, workload, plan.rate);
                Organisation organisation =
                        new Organisation(network, testbed, places, programs.program(mode), plan.transactions)) {
            ModeRun run = new ModeRun(plan, testbed, organisation, traffic, ofMode, figures);
            run.blocks();
            if (mode.isGossip()) {
                run.failures(new LeaderTrials(organisation, traffic, workload, plan.rate));
            }
            run.restarts();
        }
    }

    private List<String> notes(List<Mode> modes) {
        List<String> notes = new ArrayList<>();
        if (testbed.namespaces().isEmpty()) {
            notes.add("The peers shared the loopback interface, so bytes sent and a killed leader were not measured."
                    + " Network namespaces need ip, unshare and nsenter, and either root or user namespaces.");
        }
        if (!modes.stream().allMatch(Mode::isGo)
                && Supervisor.peerOptions().stream().noneMatch(option -> option.endsWith("classes.jsa"))) {
            notes.add("Grapevine's peers had no CDS archive, so they started more slowly and used more memory than"
                    + " usual. The launcher creates the archive in the background after a build.");
        }
        return notes;
    }
}
