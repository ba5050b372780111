package dev.grapevine.laboratory.bench.processes;

import dev.grapevine.base.memory.ParentBudget;
import dev.grapevine.cli.console.Output;
import dev.grapevine.laboratory.bench.rig.Line;
import dev.grapevine.laboratory.bench.rig.LineOptions;
import dev.grapevine.laboratory.bench.rig.Mode;
import dev.grapevine.laboratory.bench.rig.Report;
import dev.grapevine.laboratory.bench.rig.RunOptions;
import dev.grapevine.laboratory.bench.rig.Sites;
import dev.grapevine.laboratory.bench.rig.Testbed;
import dev.grapevine.laboratory.bench.rig.Usage;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures block dissemination between peers as they are deployed: in processes of their own, with ledgers on disk. */
@Command(
        name = "processes",
        description = {
            "Measure how blocks of valid transactions reach the peers of one organisation, each in its own process with"
                    + " a ledger on disk: delays, CPU time, bytes, memory, the start, and the failure of the leader.",
            "It needs Linux. Each peer gets its own network namespace if the user is root or may create user"
                    + " namespaces. With --round-trip, the second half of the peers is at the far site. GRAPEVINE_JAVA_OPTS applies to Grapevine's peers."
        },
        mixinStandardHelpOptions = true)
public final class ProcessesCommand implements Callable<Integer> {
    @Mixin
    private Output output;

    @Mixin
    private Plan plan;

    @Option(
            names = "--modes",
            paramLabel = "MODE",
            split = ",",
            description =
                    "The modes to measure, separated by commas: ${COMPLETION-CANDIDATES}. In a direct mode, every"
                            + " peer pulls from the orderer. The default is grapevine-gossip, and with --peer-binary also both Go modes.")
    private List<Mode> modes = List.of();

    @Mixin
    private RunOptions run;

    @Mixin
    private LineOptions distance;

    @Option(
            names = "--loopback",
            description = "Use the loopback interface even where network namespaces are available. Bytes sent and a"
                    + " killed leader are then not measured.")
    private boolean loopback;

    @Override
    public Integer call() throws IOException {
        plan.check();
        Optional<Line> line = distance.line();
        Usage.require(
                !loopback || line.isEmpty(), "two sites need network namespaces; omit --loopback or --round-trip");
        List<Mode> chosen = run.modes(modes, List.of(Mode.GO_GOSSIP, Mode.GO_DIRECT));
        return run.supervise(!loopback, assignment -> {
            plan.requireFit(ParentBudget.maxHeap());
            Testbed testbed = Testbed.create(assignment, line, plan.peers, peer -> peer >= Sites.near(plan.peers));
            Driver driver = new Driver(plan, testbed, assignment.directory(), run, Report.progress(output));
            return run.print(output, testbed.sites(), driver.run(chosen), ProcessesReport::text);
        });
    }
}
