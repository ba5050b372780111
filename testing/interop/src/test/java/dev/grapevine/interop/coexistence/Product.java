package dev.grapevine.interop.coexistence;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.grapevine.base.ChildJvm;
import dev.grapevine.interop.lab.Command;
import dev.grapevine.interop.lab.Folders;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;

/** A copy of what a checkout ships, in the layout of a package. All seeds share it, so the checkout may change while they run. */
record Product(Path home) {
    /** Builds the checkout's command if it is outdated, copies it, and renders the chart. */
    void install(Path checkout) throws IOException {
        Folders.delete(home);
        Files.createDirectories(home.resolve("bin"));
        run(checkout.resolve("grapevine").toString(), "--help");
        Folders.copy(checkout.resolve("cli/target/command/lib"), home.resolve("lib"));
        Files.copy(checkout.resolve("cli/target/command/grapevine.jar"), home.resolve("grapevine.jar"));
        Files.copy(checkout.resolve("config/launch"), home.resolve("grapevine"));
        Files.copy(checkout.resolve("config/node.options"), home.resolve("node.options"));
        Files.copy(checkout.resolve("bin/peer"), home.resolve("bin/peer"));
        // As for the lab's Go peers, an empty endpoint keeps the peer away from the machine's Docker engine.
        Files.writeString(
                Files.createDirectory(imageConfiguration()).resolve("core.yaml"),
                Files.readString(checkout.resolve("config/peer-image/core.yaml"))
                        .replace("unix:///var/run/docker.sock", ""));
        renderChart(checkout.resolve("config/chart"));
        run(grapevine(), "--make-cds-archive");
    }

    private void renderChart(Path chart) throws IOException {
        Files.writeString(
                chartConfiguration(),
                render(chart, "configmap").requiredAt("/data/core.yaml").asText());
        List<String> variables = new ArrayList<>();
        for (JsonNode variable : render(chart, "statefulset").requiredAt("/spec/template/spec/containers/0/env")) {
            variables.add(variable.get("name").asText() + "="
                    + variable.path("value").asText().replace("$(ORDINAL)", "0"));
        }
        Files.write(home.resolve("chart.env"), variables);
    }

    private JsonNode render(Path chart, String template) {
        Object manifest = new Yaml()
                .load(run(
                        "helm",
                        "template",
                        "lab",
                        chart.toString(),
                        "--set=mspId=Org1MSP",
                        "--show-only=templates/" + template + ".yaml"));
        return new ObjectMapper().valueToTree(manifest);
    }

    private String run(String... command) {
        return Command.succeed(home, Map.of(), List.of(command));
    }

    String grapevine() {
        return home.resolve("grapevine").toString();
    }

    String peer() {
        return home.resolve("bin/peer").toString();
    }

    Path imageConfiguration() {
        return home.resolve("image");
    }

    Path chartConfiguration() {
        return home.resolve("chart.yaml");
    }

    /** Returns the variables of the chart's first pod. */
    Map<String, String> chartVariables() throws IOException {
        return Files.readAllLines(home.resolve("chart.env")).stream()
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }

    /** Returns the words that run a class of the tests on these libraries. The paths are those that the CDS archive was made for. */
    List<String> application(Class<?> main) throws IOException {
        Path classes = Path.of(URI.create(
                main.getProtectionDomain().getCodeSource().getLocation().toString()));
        try (Stream<Path> jars = Files.list(home.resolve("lib"))) {
            String signed = jars.filter(jar -> jar.getFileName().toString().startsWith("bc"))
                    .map(Path::toString)
                    .sorted()
                    .collect(Collectors.joining(":"));
            return List.of(
                    ChildJvm.java(),
                    "-XX:+UseSerialGC",
                    "-XX:-UsePerfData",
                    "-Xbootclasspath/a:" + signed,
                    "-XX:SharedArchiveFile=" + home.resolve("classes.jsa"),
                    "-cp",
                    home.resolve("grapevine.jar") + ":" + classes,
                    main.getName());
        }
    }
}
