package dev.grapevine.laboratory.bench.processes;

import dev.grapevine.cli.console.CommandFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Measures the modes one after the other, each with a new orderer and new peers. */
final class Driver {
    private static final int REHEARSAL_BLOCKS = 300;

    private final Plan plan;
    private final Path directory;
    private final @Nullable String goPeer;
    private final @Nullable String goOrderer;
    private final Consumer<String> remarks;
    private final long start = System.nanoTime();
    private final Testbed testbed;
    private final Workload workload;

    Driver(
            Plan plan,
            Optional<Line> line,
            Supervisor.Assignment assignment,
            @Nullable String goPeer,
            @Nullable String goOrderer,
            Consumer<String> remarks)
            throws IOException {
        this.plan = plan;
        this.directory = assignment.directory();
        this.goPeer = goPeer;
        this.goOrderer = goOrderer;
        this.remarks = remarks;
        this.testbed = Testbed.create(directory.resolve("keys"), plan, assignment, line);
        this.workload = new Workload(testbed.chain(), plan.transactions);
    }

    /** Returns the report. A mode that fails has a {@code failure} beside the figures of its completed phases. */
    Map<String, Object> run(List<Mode> modes) throws IOException {
        progress("signing the transactions");
        workload.prepare(Workload.FIRST_BLOCK + plan.blocks());
        rehearse();
        Map<String, Object> results = new LinkedHashMap<>();
        for (Mode mode : modes) {
            Map<String, Object> figures = new LinkedHashMap<>();
            results.put(mode.toString(), figures);
            try {
                measure(mode, figures);
            } catch (CommandFailure e) {
                figures.put("failure", String.valueOf(e.getMessage()));
            }
        }
        progress("done");
        Map<String, Object> report = new LinkedHashMap<>();
        report.put("peers", plan.peers);
        report.put("transactions_per_block", plan.transactions);
        report.put("blocks_per_s", plan.rate);
        report.put("cold_blocks", plan.cold);
        report.put("warm_up_blocks", plan.warmUp);
        report.put("warm_blocks", plan.warm);
        report.put("cores", Runtime.getRuntime().availableProcessors());
        report.put("orderer", goOrderer == null ? "development" : "Fabric");
        report.put("network", testbed.namespaces().isPresent() ? "namespaces" : "loopback");
        testbed.sites().ifPresent(sites -> report.put("line", sites.figures()));
        report.put("modes", results);
        report.put("notes", notes(modes));
        return report;
    }

    /** Compiles the driver's own code, which would otherwise slow the cold blocks of the first mode alone. */
    private void rehearse() throws IOException {
        try (Orderers.Running orderer = Orderers.start(
                        null, testbed.chain(), testbed.chain().endpoint(), directory.resolve("rehearsal"));
                Traffic traffic = new Traffic(testbed.chain(), workload, plan.rate)) {
            for (int block = 0; block < Math.min(REHEARSAL_BLOCKS, plan.blocks()); block++) {
                traffic.send();
                traffic.finish();
            }
        }
        // The signed transactions move to the old generation now, and not during a measurement.
        System.gc();
    }

    private void measure(Mode mode, Map<String, Object> figures) throws IOException {
        Path own = directory.resolve(mode.toString());
        Consumer<String> progress = text -> progress(mode + ": " + text);
        progress.accept("starting the orderer and " + plan.peers + " peers");
        try (Orderers.Running orderer = Orderers.start(
                        goOrderer, testbed.chain(), testbed.chain().endpoint(), own.resolve("orderer"));
                Traffic traffic = new Traffic(testbed.chain(), workload, plan.rate);
                Organisation organisation = new Organisation(testbed, mode)) {
            organisation.start(mode.isGo() ? goPeer : null, own, plan.transactions);
            ModeRun run = new ModeRun(plan, testbed, organisation, traffic, progress, figures);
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
                && Supervisor.peerOptions().stream().noneMatch(option -> option.contains("SharedArchiveFile"))) {
            notes.add("Grapevine's peers had no CDS archive, so they started more slowly and used more memory than"
                    + " usual. The launcher creates the archive in the background after a build.");
        }
        return notes;
    }

    private void progress(String text) {
        long seconds = Duration.ofNanos(System.nanoTime() - start).toSeconds();
        remarks.accept("grapevine: [" + seconds + " s] " + text);
    }
}
