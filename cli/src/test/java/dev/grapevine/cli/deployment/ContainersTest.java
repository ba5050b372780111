package dev.grapevine.cli.deployment;

import static dev.grapevine.cli.deployment.Manifests.texts;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.cli.console.BuildVersion;
import dev.grapevine.node.config.KeyCatalogue;
import dev.grapevine.node.config.NodeConfiguration;
import dev.grapevine.peer.config.CoreYaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The compose file and the Kubernetes manifests fit the image that config/image/config.json describes, and the command in it. */
class ContainersTest {
    private static final JsonNode IMAGE = Manifests.one("image/config.json");
    private static final List<String> PORTS = IMAGE.get("ExposedPorts")
            .propertyStream()
            .map(port -> port.getKey().replace("/tcp", ""))
            .toList();
    private static final JsonNode SERVICES =
            Manifests.one("compose/compose.yaml").get("services");
    private static final JsonNode POD =
            Manifests.one("kubernetes/statefulset.yaml").at("/spec/template/spec");
    private static final JsonNode CONTAINER = POD.at("/containers/0");
    private static final Pattern MATERIAL = Pattern.compile("(?:peer|orderer)Organizations/[^,]+");

    @TempDir
    private Path folder;

    private static String dataFolder() {
        return IMAGE.get("WorkingDir").asText();
    }

    private static String coreYaml() {
        return texts(IMAGE.get("Cmd")).get(3);
    }

    private static Stream<JsonNode> peers() {
        return SERVICES.valueStream().filter(service -> !service.has("command"));
    }

    /** Reads a configuration as the node does, which refuses files that are not there. */
    private void assertFitsTheImage(String yaml, Map<String, String> environment) throws Exception {
        NodeConfiguration node = CoreYaml.read(Files.writeString(folder.resolve("core.yaml"), yaml), environment)
                .node();
        assertThat(node.fileSystemPath()).isEqualTo(Path.of(dataFolder()));
        assertThat(List.of(
                        node.listenAddress(), node.operations().listenAddress().orElseThrow()))
                .isEqualTo(PORTS.stream().map(port -> "0.0.0.0:" + port).toList());
    }

    private void makeCertificates() {
        CommandRun made = CommandRun.of(
                "crypto",
                "generate",
                "--config=" + Manifests.CONFIG.resolve("compose/crypto-config.yaml"),
                "--output=" + folder);
        assertThat(made.exitCode()).as(made.err()).isZero();
    }

    @Test
    void allContainersHaveTheImageOfThisVersion() {
        assertThat(Stream.concat(SERVICES.valueStream(), Stream.of(CONTAINER)))
                .extracting(container -> container.get("image").asText())
                .containsOnly("grapevine:" + BuildVersion.current());
    }

    @Test
    void theCommandTakesTheArgumentsOfAllContainers() {
        assertThat(texts(CONTAINER.get("args"))).isEqualTo(texts(IMAGE.get("Cmd")));
        assertThat(SERVICES.findValues("command")).allSatisfy(command -> CommandRun.parse(texts(command)));
        assertThat(peers()).hasSize(2).allSatisfy(peer -> {
            List<String> check = texts(peer.at("/healthcheck/test"));
            int jar = check.indexOf("-jar") + 1;
            assertThat(texts(IMAGE.get("Entrypoint"))).contains(check.get(1), check.get(jar));
            CommandRun.parse(check.subList(jar + 1, check.size()));
        });
    }

    @Test
    void theComposeFileNamesOnlyCertificatesThatItsFirstStepMakes() {
        makeCertificates();
        List<String> values = Stream.of("command", "environment")
                .flatMap(field -> SERVICES.findValues(field).stream())
                .flatMap(list -> texts(list).stream())
                .toList();

        assertThat(values.stream().flatMap(value -> MATERIAL.matcher(value).results()))
                .isNotEmpty()
                .allSatisfy(path -> assertThat(folder.resolve(path.group())).exists());
    }

    @Test
    void thePeersOfTheComposeFileHaveTheirPortsVariablesAndVolumes() {
        makeCertificates();
        assertThat(peers()).allSatisfy(peer -> {
            Map<String, String> environment = new TreeMap<>();
            peer.get("environment")
                    .forEachEntry((name, value) ->
                            environment.put(name, value.asText().replace("/material", folder.toString())));

            assertFitsTheImage(Manifests.text("compose/core.yaml"), environment);

            assertThat(environment.keySet()).isSubsetOf(variables());
            assertThat(SERVICES.get(environment.get("CORE_PEER_ADDRESS").replace(":" + PORTS.get(0), "")))
                    .isEqualTo(peer);
            assertThat(peer.at("/configs/0/target").asText()).isEqualTo(coreYaml());
            assertThat(texts(peer.get("ports")))
                    .map(ports -> ports.replaceAll(".*:", ""))
                    .isEqualTo(PORTS);
            assertThat(texts(peer.get("volumes")))
                    .map(volume -> volume.split(":", -1)[1])
                    .containsExactly("/material", dataFolder());
        });
    }

    private static List<String> variables() {
        return KeyCatalogue.KEYS.stream()
                .map(key -> "CORE_" + key.name().toUpperCase(Locale.ROOT).replace('.', '_'))
                .toList();
    }

    @Test
    void thePodHasTheUserPortsAndFilesThatTheNodeNeeds() throws Exception {
        Map<String, Path> mounts = new TreeMap<>();
        CONTAINER
                .get("volumeMounts")
                .forEach(mount -> mounts.put(
                        mount.get("name").asText(),
                        Path.of(mount.get("mountPath").asText())));
        for (String secret : POD.at("/volumes/2/secret/items").findValuesAsText("path")) {
            Files.createDirectories(folder.resolve(secret).getParent());
            Files.createFile(folder.resolve(secret));
        }
        String yaml =
                Manifests.one("kubernetes/configmap.yaml").at("/data/core.yaml").asText();

        assertFitsTheImage(yaml.replace(mounts.get("identity").toString(), folder.toString()), Map.of());
        assertThat(POD.at("/securityContext/runAsUser") + ":" + POD.at("/securityContext/fsGroup"))
                .isEqualTo(IMAGE.get("User").asText());
        assertThat(CONTAINER.findValuesAsText("containerPort")).isEqualTo(PORTS);
        assertThat(mounts)
                .containsEntry("data", Path.of(dataFolder()))
                .containsEntry("config", Path.of(coreYaml()).getParent())
                .containsValue(Path.of("/tmp"));
    }

    @Test
    void onlyThePeersPortIsOpenToAllPods() {
        JsonNode policy = Manifests.one("kubernetes/network-policy.yaml").get("spec");

        assertThat(texts(Manifests.one("kubernetes/kustomization.yaml").get("resources")))
                .contains("network-policy.yaml");
        assertThat(policy.at("/podSelector/matchLabels"))
                .isEqualTo(Manifests.one("kubernetes/statefulset.yaml").at("/spec/template/metadata/labels"));
        assertThat(policy.findValuesAsText("port")).isEqualTo(PORTS);
        assertThat(policy.get("ingress"))
                .filteredOn(rule -> rule.path("from").isEmpty())
                .flatMap(rule -> rule.findValuesAsText("port"))
                .containsExactly("7051");
    }

    @Test
    void servicesAndProbesNameThePortsOfThePod() {
        Map<String, String> ports = new TreeMap<>();
        CONTAINER
                .get("ports")
                .forEach(port -> ports.put(
                        port.get("name").asText(), port.get("containerPort").asText()));
        JsonNode labels = Manifests.one("kubernetes/statefulset.yaml").at("/spec/template/metadata/labels");

        assertThat(Manifests.all("kubernetes/services.yaml")).allSatisfy(service -> {
            assertThat(service.at("/spec/selector")).isEqualTo(labels);
            assertThat(service.at("/spec/ports"))
                    .allSatisfy(port -> assertThat(ports)
                            .containsEntry(
                                    port.get("targetPort").asText(),
                                    port.get("port").asText()));
        });
        assertThat(CONTAINER.findValues("httpGet"))
                .map(probe -> ports.get(probe.get("port").asText())
                        + probe.get("path").asText())
                .containsExactly("9443/livez", "9443/livez", "9443/readyz");
    }
}
