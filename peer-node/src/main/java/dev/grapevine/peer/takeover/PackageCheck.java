package dev.grapevine.peer.takeover;

import dev.grapevine.base.Printable;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.chaincode.builder.BuilderSurvey;
import dev.grapevine.chaincode.builder.ExternalBuilder;
import dev.grapevine.chaincode.connection.ServiceAddress;
import dev.grapevine.chaincode.connection.TemplateValues;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.hosting.LaunchSettings;
import dev.grapevine.chaincode.install.ChaincodePackage;
import dev.grapevine.chaincode.install.PackageFolder;
import dev.grapevine.chaincode.install.PackageIndexes;
import dev.grapevine.docker.DockerSettings;
import dev.grapevine.ledger.query.IndexDefinition;
import dev.grapevine.node.doctor.Finding;
import dev.grapevine.peer.config.PeerConfiguration;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that each installed chaincode package has a launcher that works here. It runs no builder.
 *
 * <p>A package above the size limit for installations is no obstacle, and only gets a note.
 */
final class PackageCheck {
    private static final String BUILDERS = "chaincode.externalBuilders";
    private static final String DOCKER = "vm.endpoint";

    private final LaunchSettings launch;
    private final Map<String, String> environment;
    private final List<IndexDefinition> indexes = new ArrayList<>();
    private final List<PackageId> forDocker = new ArrayList<>();

    PackageCheck(PeerConfiguration configuration, Map<String, String> environment) {
        this.launch = configuration.launch();
        this.environment = environment;
    }

    /** The indexes that the examined packages define. */
    List<IndexDefinition> indexes() {
        return indexes;
    }

    List<Finding> builders() throws IOException {
        List<Finding> findings = new ArrayList<>();
        for (ExternalBuilder builder : launch.builders()) {
            String name = "builder " + builder.name();
            Set<String> missing = BuilderSurvey.missingTools(builder, environment.getOrDefault("PATH", ""));
            if (!missing.isEmpty()) {
                findings.add(Finding.wrong(
                        name + " calls tools that are not installed here: " + String.join(", ", missing),
                        BUILDERS,
                        "Install them. In a container, derive an image from Grapevine's peer image."));
            } else if (builder.has("detect")) {
                findings.add(Finding.good(name + " is installed in " + builder.path()));
            } else if (!builder.isBuiltIn()) {
                findings.add(Finding.note(
                        name + " has no executable bin/detect in " + builder.path() + ", and is skipped",
                        BUILDERS,
                        "If the Go peer's image contains it, copy it into an image derived from Grapevine's."));
            }
        }
        return findings;
    }

    List<Finding> packages(Path directory) throws IOException {
        Path installed = directory.resolve("lifecycle/chaincodes");
        if (!FileLookup.exists(installed)) {
            return List.of();
        }
        List<Finding> findings = new ArrayList<>();
        PackageFolder folder = new PackageFolder(installed, () -> {});
        for (PackageId id : folder.ids()) {
            try {
                ChaincodePackage source =
                        ChaincodePackage.installed(id, folder.archive(id).orElseThrow());
                Optional<BuilderSurvey.Kept> kept = BuilderSurvey.kept(directory.resolve("externalbuilder/builds"), id);
                PackageIndexes defined = kept.map(build -> PackageIndexes.of(build.databaseFiles()))
                        .orElseGet(() -> PackageIndexes.of(source));
                defined.indexes().forEach(index -> indexes.add(index.definition()));
                defined.errors()
                        .forEach(error -> findings.add(Finding.note(
                                "package " + id + " has an index that Grapevine skips: " + error, "", "")));
                launcher(source, kept).ifPresent(findings::add);
            } catch (IOException | UncheckedIOException e) {
                findings.add(Finding.wrong("package " + id + " cannot be used: " + Printable.reason(e), "", ""));
            }
        }
        if (!forDocker.isEmpty()) {
            findings.add(docker());
        }
        return findings;
    }

    /** Empty if the package is left to Docker, which gets one finding for all packages. */
    private Optional<Finding> launcher(ChaincodePackage source, Optional<BuilderSurvey.Kept> kept) throws IOException {
        String name = "package " + source.id();
        if (kept.isPresent() && !kept.get().isService()) {
            return Optional.of(runnable(name, kept.get().builder()));
        }
        boolean isTemplate = source.type().equals(ChaincodePackage.SERVICE) && TemplateValues.areIn(environment);
        if (kept.isPresent() && !isTemplate) {
            return Optional.of(Finding.good(name + " is a service"));
        }
        if (Set.of(ChaincodePackage.SERVICE, ChaincodePackage.EXTERNAL).contains(source.type())) {
            return Optional.of(Finding.good(name + " is a service at "
                    + ServiceAddress.of(source, TemplateValues.of(environment)).address()));
        }
        forDocker.add(source.id());
        return Optional.empty();
    }

    private Finding runnable(String name, String builder) {
        return launch.builders().stream().anyMatch(each -> each.name().equals(builder) && each.has("run"))
                ? Finding.good(name + " runs with builder " + builder)
                : Finding.wrong(
                        name + " was built by builder " + builder + ", whose bin/run is not available here",
                        BUILDERS,
                        "Install and configure that builder as on the Go peer.");
    }

    private Finding docker() {
        String packages = "no external builder has built " + forDocker + ", so Docker must run them";
        Optional<DockerSettings> docker = launch.others().stream()
                .filter(DockerSettings.class::isInstance)
                .map(DockerSettings.class::cast)
                .findFirst();
        if (docker.isEmpty()) {
            return Finding.wrong(
                    packages + ", but vm.endpoint is not set",
                    DOCKER,
                    "Set vm.endpoint, unless a builder accepts these packages or no channel uses them.");
        }
        try {
            docker.get().ping();
            return Finding.note(
                    packages + "; the engine responds at " + docker.get().endpoint(),
                    DOCKER,
                    "Grapevine has run chaincode with Docker 20.10, and with Podman 4.3 as root. Newer engines, cgroup v2, rootless Podman and Fabric's published images are untried.");
        } catch (IOException e) {
            return Finding.wrong(
                    packages + ", but the engine does not respond: " + Printable.reason(e),
                    DOCKER,
                    "Mount the engine's socket as for the Go peer, and give this user access to it.");
        }
    }
}
