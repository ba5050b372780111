package dev.grapevine.cli.node;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Suppliers;
import dev.grapevine.base.settings.LedgerKeys;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.Output;
import dev.grapevine.cli.user.PeerUser;
import dev.grapevine.crypto.config.ApplicationSection;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.doctor.Doctor;
import dev.grapevine.node.doctor.Finding;
import dev.grapevine.peer.config.GoPeerSettings;
import dev.grapevine.peer.config.PeerConfiguration;
import dev.grapevine.peer.config.UnnamedRelease;
import dev.grapevine.peer.takeover.TakeoverCheck;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.health.HealthFinding;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Says what is wrong with a peer, or whether Grapevine can replace a Go peer. */
@Command(
        name = "doctor",
        description = {
            "Diagnose a peer, or check a Go peer before you replace it.",
            "Run this command on the peer's machine, with the peer's files and environment, preferably while the peer"
                    + " is running.",
            "The command lists the peer's findings with their remedies, checks the configuration and certificates, and"
                    + " names the core.yaml key to change. It calls the bootstrap peers, and asks Grapevine bootstrap"
                    + " and anchor peers to connect back.",
            "For a Go peer, it lists the obstacles to a takeover instead, and changes nothing.",
            "The exit code is 1 if something is wrong."
        },
        mixinStandardHelpOptions = true)
public final class DoctorCommand implements Callable<Integer> {
    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "The peer's core.yaml; by default the one in FABRIC_CFG_PATH or the current directory.")
    private @Nullable Path file;

    @Option(
            names = "--takeover",
            arity = "0..1",
            paramLabel = "true|false",
            description = "Check whether Grapevine can replace the Go peer. This is the default if only a Go peer has"
                    + " used the data directory.")
    private @Nullable Boolean takeover;

    @Mixin
    private Output output;

    @Override
    public Integer call() {
        List<Finding> findings = findings(NodeCommand.coreYaml(file));
        output.print(
                json(findings),
                findings.stream().map(Finding::text).collect(Collectors.joining(System.lineSeparator())));
        return isWell(findings) ? 0 : 1;
    }

    private List<Finding> findings(Path coreYaml) {
        Map<String, String> variables = ExaminedPeer.ownVariables(coreYaml, System.getenv());
        GoPeerSettings goPeer = NodeCommand.read(coreYaml, variables, GoPeerSettings::read);
        TakeoverCheck check = new TakeoverCheck(goPeer, variables);
        if (takeover == null ? check.isDue() : takeover) {
            check.checkConfiguration();
            PeerUser user = PeerUser.toRead(coreYaml, goPeer.configuration());
            goPeer.configuration().settings().get(LedgerKeys.SHADOW_DIR).ifPresent(user::reading);
            user.become();
            return output.during(check::progress, check::run);
        }
        ExaminedPeer peer = ExaminedPeer.of(coreYaml, System.getenv());
        try (NodeResources resources = NodeResources.create(1, 1)) {
            List<Finding> findings = new ArrayList<>(peer.findings());
            UnnamedRelease.in(peer.configuration().settings()).ifPresent(findings::add);
            findings.addAll(output.during(
                    () -> "calling the peer and its bootstrap peers", () -> examine(peer.configuration(), resources)));
            return findings;
        }
    }

    static List<Finding> examine(PeerConfiguration configuration, NodeResources resources) {
        // Before the calls that follow, of which the peer may refuse some.
        OperationsAnswers answers = OperationsAnswers.of(configuration.operations());
        Optional<RunningPeer> peer = RunningPeer.of(configuration);
        Supplier<List<ApplicationSection.Organisation>> organisations =
                Suppliers.memoize(() -> peer.map(RunningPeer::organisations).orElse(List.of()))::get;
        Doctor.Examination examination = Doctor.examine(
                configuration.node(),
                () -> organisations.get().stream()
                        .flatMap(each -> each.msp().tlsAuthorityPems().stream())
                        .toList(),
                () -> organisations.get().stream()
                        .filter(each ->
                                !each.msp().id().equals(configuration.node().localMspId()))
                        .flatMap(each -> each.anchorPeers().stream())
                        .map(Endpoint::toString)
                        .distinct()
                        .toList(),
                resources,
                Clock.systemUTC());
        List<Finding> findings = new ArrayList<>(examination.findings());
        boolean isReachable = isWell(findings);
        Optional<List<HealthFinding>> reported = peer.flatMap(RunningPeer::findings);
        List<Finding> ofChannels = peer.filter(running -> isReachable)
                .map(running -> running.report(reported, examination.acceptingPeers()))
                .orElse(List.of());
        Set<String> known = Stream.concat(findings.stream(), ofChannels.stream())
                .map(Finding::what)
                .collect(Collectors.toSet());
        reported.orElseGet(answers::findings).stream()
                .map(Finding::of)
                .filter(finding -> !known.contains(finding.what()))
                .forEach(findings::add);
        findings.addAll(answers.refusals());
        findings.addAll(ofChannels);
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
