package dev.grapevine.cli.node;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.Json;
import dev.grapevine.cli.Output;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.config.NodeConfiguration;
import dev.grapevine.node.doctor.Doctor;
import dev.grapevine.node.doctor.Finding;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Says why others do not see a peer. */
@Command(
        name = "doctor",
        description = {
            "Diagnose why other peers do not see a peer, and name the core.yaml key to change.",
            "Run it on the peer's machine, with the peer's files and environment, preferably while"
                    + " the peer is running.",
            "It calls the bootstrap peers as the peer would. Grapevine bootstrap peers also try to"
                    + " reach the peer at its advertised addresses.",
            "The exit code is 1 if something is wrong."
        },
        mixinStandardHelpOptions = true)
public final class DoctorCommand implements Callable<Integer> {
    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "The peer's core.yaml; by default the one in FABRIC_CFG_PATH or the current directory.")
    private @Nullable Path file;

    @Mixin
    private Output output;

    @Override
    public Integer call() {
        ExaminedPeer peer = ExaminedPeer.of(NodeCommand.coreYaml(file), System.getenv());
        try (NodeResources resources = NodeResources.create(1, 1)) {
            List<Finding> findings = new ArrayList<>(peer.findings());
            findings.addAll(output.during(
                    () -> "calling the peer and its bootstrap peers",
                    () -> examine(peer.configuration().node(), resources)));
            output.print(
                    json(findings),
                    findings.stream().map(Finding::text).collect(Collectors.joining(System.lineSeparator())));
            return isWell(findings) ? 0 : 1;
        }
    }

    static List<Finding> examine(NodeConfiguration configuration, NodeResources resources) {
        // Before the calls that follow, of which the peer may refuse some.
        List<Finding> ofPeer = OperationsAnswers.findings(configuration.operations());
        List<Finding> findings = new ArrayList<>(Doctor.examine(configuration, resources, Clock.systemUTC()));
        findings.addAll(ofPeer);
        if (isWell(findings)) {
            findings.addAll(RunningPeer.of(configuration).findings());
        }
        return findings;
    }

    private static boolean isWell(List<Finding> findings) {
        return findings.stream().noneMatch(Finding::isWrong);
    }

    static ObjectNode json(List<Finding> findings) {
        ObjectNode json = Json.object().put("ok", isWell(findings));
        ArrayNode array = json.putArray("findings");
        findings.forEach(finding -> array.add(json(finding)));
        return json;
    }

    private static ObjectNode json(Finding finding) {
        return Json.object()
                .put("level", finding.level().name())
                .put("what", finding.what())
                .put("key", finding.key())
                .put("remedy", finding.remedy());
    }
}
