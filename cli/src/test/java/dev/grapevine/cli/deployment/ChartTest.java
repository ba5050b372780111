package dev.grapevine.cli.deployment;

import static dev.grapevine.cli.deployment.Manifests.texts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Sets;
import dev.grapevine.base.settings.LedgerKeys;
import dev.grapevine.base.settings.ServiceKeys;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.cli.console.BuildVersion;
import dev.grapevine.crypto.msp.MspDirectory;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.peer.PeerOptions;
import dev.grapevine.peer.config.CoreYaml;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lints and renders the chart, and checks the result against Kubernetes' schemas and the peer. testing/kubernetes runs it in a cluster. */
@Tag("full")
@Tag("system")
class ChartTest {
    private static final String CHART = Manifests.CONFIG.resolve("chart").toString();
    private static final String EVERYTHING =
            "development.enabled=true,backups.enabled=true,storage.className=fast,monitoring.podMonitor=true,"
                    + "external.serviceType=LoadBalancer,external.address=peer{ordinal}.example.com:443,"
                    + "networkPolicy.peerFrom[0].ipBlock.cidr=192.0.2.0/24,networkPolicy.operationsFrom[0].podSelector.matchLabels.app=prometheus";

    @TempDir
    private Path directory;

    @BeforeEach
    void requireHelm() {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                        .anyMatch(folder -> Files.isExecutable(Path.of(folder, "helm"))),
                "the chart is not checked, because helm is not on the path");
    }

    private CommandRun helm(String... arguments) throws IOException, InterruptedException {
        Path errors = directory.resolve("errors");
        Process helm = new ProcessBuilder(Stream.concat(Stream.of("helm", "--namespace=fabric"), Stream.of(arguments))
                        .toList())
                .redirectError(errors.toFile())
                .start();
        String out = new String(helm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new CommandRun(helm.waitFor(), out, Files.readString(errors));
    }

    private CommandRun template(String values) throws IOException, InterruptedException {
        return helm(
                "template",
                "org1",
                CHART,
                "--kube-version=1.33.0",
                "--set=mspId=Org1MSP," + values,
                "--set-file=monitoring.rules=" + Manifests.CONFIG.resolve("monitoring/alerts.yml"));
    }

    private List<JsonNode> render(String values) throws IOException, InterruptedException {
        CommandRun run = template(values);
        assertThat(run.exitCode()).as(run.err()).isZero();
        return Manifests.parse(run.out());
    }

    private static JsonNode find(List<JsonNode> objects, String kind, String name) {
        return objects.stream()
                .filter(object -> object.path("kind").asText().equals(kind)
                        && object.at("/metadata/name").asText().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private JsonNode pod(String values) throws IOException, InterruptedException {
        return find(render(values), "StatefulSet", "org1").at("/spec/template");
    }

    /** The generated model of an object's kind refuses unknown and missing fields. Gson is on the class path only at run time. */
    private static void validate(JsonNode object) throws ReflectiveOperationException {
        Method parse = Class.forName("com.google.gson.JsonParser").getMethod("parseString", String.class);
        Class.forName("io.kubernetes.client.openapi.models.V1"
                        + object.path("kind").asText())
                .getMethod("validateJsonElement", parse.getReturnType())
                .invoke(null, parse.invoke(null, object.toString()));
    }

    /** The schemas of {@link SchemasTest} lack this kind. */
    @Test
    void theNetworkPolicyOfThePlainManifestsIsValid() throws ReflectiveOperationException {
        validate(Manifests.one("kubernetes/network-policy.yaml"));
    }

    @Test
    void passesHelmsLint() throws Exception {
        CommandRun lint = helm("lint", "--strict", CHART, "--set=" + EVERYTHING);

        assertThat(lint.exitCode()).as(lint.out() + lint.err()).isZero();
    }

    @Test
    void satisfiesTheSchemasAndTheCommandsSyntax() throws Exception {
        for (String values : List.of("replicas=1", "backups.enabled=true,backups.sharedClaim=shared", EVERYTHING)) {
            for (JsonNode object : render(values)) {
                if (!object.path("apiVersion").asText().startsWith("monitoring.")) {
                    validate(object);
                }
                object.findValues("args").forEach(arguments -> CommandRun.parse(texts(arguments)));
                assertThat(object.findValuesAsText("image")).isSubsetOf("grapevine:" + BuildVersion.current());
            }
        }
        JsonNode misspelt = find(render("podSecurityContext.runAsNonroot=true"), "StatefulSet", "org1");
        assertThatThrownBy(() -> validate(misspelt)).rootCause().hasMessageContaining("`runAsNonroot`");
    }

    @Test
    void passesOnTheAlertRulesUnchanged() throws Exception {
        assertThat(find(render(EVERYTHING), "PrometheusRule", "org1").get("spec"))
                .isEqualTo(Manifests.one("monitoring/alerts.yml"));
    }

    @Test
    void aChangedConfigurationRollsThePodsAndScalingDoesNot() throws Exception {
        assertThat(pod("replicas=2"))
                .isEqualTo(pod("replicas=6"))
                .isEqualTo(pod("maintenance=0,updates.strategy=OnDelete,updates.check=false,enabled=true"))
                .isNotEqualTo(pod("config.peer.gossip.useLeaderElection=false"));
    }

    @Test
    void refusesWrongValues() throws Exception {
        assertThat(template("mspId=").err()).contains("mspId is missing");
        assertThat(template("replicas=7").err()).contains("raise maxReplicas");
        assertThat(template("replicaCount=2").err()).contains("replicaCount");
        assertThat(template("external.address=one.example.com:7051").err()).contains("address");
        assertThat(template("monitoring.podMonitor=true").err()).contains("operationsFrom");
        assertThat(template("external.serviceType=LoadBalancer").err()).contains("external.address is missing");
        assertThat(template("maintenance=3").err()).contains("names pod 3");
        assertThat(template("maintenance=org1-1").err()).contains("maintenance");
        assertThat(template("config.operations.tls.enabled=true,config.operations.tls.clientAuthRequired=true")
                        .err())
                .contains("no client certificate");
    }

    @Test
    void theValuesOfTheFirstVersionSuffice() throws Exception {
        assertThat(render("maintenance=null,updates=null,setup=null,identityResources=null,zone=null"))
                .isEqualTo(render("replicas=3"));
    }

    @Test
    void maintenanceMakesTheFileOfOnePod() throws Exception {
        assertThat(find(render("maintenance=0"), "ConfigMap", "org1-maintenance")
                        .get("data")
                        .fieldNames())
                .toIterable()
                .containsExactly("0");
    }

    @Test
    void theSeedCanBeChosenOrSwitchedOff() throws Exception {
        assertThat(seed("backups.enabled=true")).contains("/var/backups/org1-2");
        assertThat(seed("backups.enabled=true,backups.sharedClaim=shared")).contains("/var/backups/org1-0");
        assertThat(seed("setup.backup=/old/peer{ordinal}")).contains("/old/peer2");
        assertThat(seed("backups.enabled=true,setup.backup=none")).isEmpty();
        assertThat(seed("backups.enabled=false")).isEmpty();
    }

    @Test
    void anOperatorsVariableReplacesTheChartsAndChangesNoOther() throws Exception {
        Map<String, String> own =
                variables(pod("zone=east,backups.enabled=true").get("spec"), 1);
        assertThat(own).containsEntry("CORE_PEER_GOSSIP_ZONE", "east");
        assertThat(variables(pod("zone=").get("spec"), 1)).doesNotContainKey("CORE_PEER_GOSSIP_ZONE");

        for (String name : Sets.difference(own.keySet(), Set.of("ORDINAL"))) {
            JsonNode pod = pod("zone=east,backups.enabled=true,env[0].value=mine$(ORDINAL),env[0].name=" + name)
                    .get("spec");
            Map<String, String> expected = new TreeMap<>(own);
            expected.put(name, "mine1");

            assertThat(pod.at("/containers/0/env").findValuesAsText("name")).doesNotHaveDuplicates();
            assertThat(variables(pod, 1)).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "resources.limits.cpu=200m, true",
        "resources.limits.cpu=0.5, true",
        "resources.limits.cpu=501m, false",
        "resources.limits.cpu=2, false",
        "resources.requests.cpu=200m, false",
        "resources.limits=null, false"
    })
    void halfACoreOrLessSwitchesOffTheOptimisingCompiler(String values, boolean isOff) throws Exception {
        assertThat(variables(pod(values).get("spec"), 0).get("JAVA_TOOL_OPTIONS"))
                .isEqualTo(isOff ? "-XX:TieredStopAtLevel=1" : null);
    }

    private Optional<String> seed(String values) throws IOException, InterruptedException {
        return Optional.ofNullable(variables(pod(values).get("spec"), 2).get("CORE_PEER_SETUP_BACKUP"));
    }

    @Test
    void neitherThePeerNorTheTestMountsASecretsKey() throws Exception {
        List<JsonNode> objects = render(EVERYTHING);
        for (JsonNode pod : List.of(
                find(objects, "StatefulSet", "org1").at("/spec/template/spec"),
                find(objects, "Pod", "org1-test").get("spec"))) {
            List<String> mounted = pod.at("/containers/0/volumeMounts").findValuesAsText("name");
            assertThat(pod.get("volumes"))
                    .filteredOn(volume -> mounted.contains(volume.get("name").asText()))
                    .flatMap(volume -> volume.findValues("secret"))
                    .filteredOn(secret -> !secret.path("secretName").asText().equals("org1-chaincodes"))
                    .allSatisfy(
                            secret -> assertThat(secret.findValuesAsText("key")).containsExactly("ca.crt"));
        }
    }

    /** Each pod is down, or is ready with the old or the new template. A copy of the chart gets them in place of the cluster's. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        old old       | replicas=2                           | true
        old down      | replicas=2                           | true
        down down     | replicas=2                           | true
        down new      | replicas=2                           | true
        down old      | replicas=2                           | false
        down old      | replicas=2,updates.strategy=OnDelete | true
        down old      | replicas=3                           | true
        down old old  | replicas=3                           | true
        down old old  | replicas=2                           | false
        down down new | replicas=2                           | false
        new new       | replicas=2,maintenance=0             | true
        old old       | replicas=2,maintenance=0             | false
        old new       | replicas=2,maintenance=1             | false
        new down      | replicas=2,maintenance=0             | false
        down old      | replicas=1                           | false
        old           | replicas=1,maintenance=0             | true
        old old       | replicas=0                           | true
        """)
    void anUpgradeKeepsOnePeerReady(String pods, String values, boolean isAllowed) throws Exception {
        Path copy = directory.resolve("chart");
        try (Stream<Path> files = Files.walk(Path.of(CHART))) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(Path.of(CHART).relativize(file)));
            }
        }
        Files.writeString(copy.resolve("templates/given.yaml"), """
            {{- $pods := dict }}
            {{- range $ordinal, $state := splitList " " "%s" }}
            {{- $checksum := eq $state "new" | ternary (include "grapevine.podChecksum" $) "old" }}
            {{- $_ := set $pods (toString $ordinal) (dict "ready" (ne $state "down") "checksum" $checksum) }}
            {{- end }}
            {{- include "grapevine.keepOneReady" (list . $pods) }}
            """.formatted(pods));

        CommandRun run =
                helm("template", "org1", copy.toString(), "--kube-version=1.33.0", "--set=mspId=Org1MSP," + values);

        assertThat(run.exitCode() == 0).as(run.err()).isEqualTo(isAllowed);
        assertThat(run.err().contains("leave no peer ready")).isEqualTo(!isAllowed);
    }

    @Test
    void aPodGetsTheIdentityOfItsOrdinalFromTheCommandsSecrets() throws Exception {
        NetworkDescription network = NetworkDescription.local(directory, 1, 2);
        network.generate();
        MemberFiles second = network.peer(1, 1);
        JsonNode secrets = CommandRun.of(
                        "kubernetes",
                        "secrets",
                        "--helm-release=org1",
                        "--force", // these certificates name localhost
                        network.peer(1, 0).directory().toString(),
                        second.directory().toString())
                .json();
        List<JsonNode> objects = render(EVERYTHING);
        JsonNode pod = find(objects, "StatefulSet", "org1").at("/spec/template/spec");
        for (JsonNode secret : secrets.get("items")) {
            mount(secret, pod);
        }
        Files.createSymbolicLink(directory.resolve("all/..data"), Path.of("..1"));
        CommandRun mirror = CommandRun.of(texts(pod.at("/initContainers/0/args")).stream()
                .map(argument -> argument.replace("$(ORDINAL)", "1")
                        .replace("/run/identities", directory.resolve("all").toString())
                        .replace("/run/identity", directory.toString()))
                .toArray(String[]::new));
        assertThat(mirror.exitCode()).as(mirror.err()).isZero();
        Path core = Files.writeString(
                directory.resolve("core.yaml"),
                find(objects, "ConfigMap", "org1-config").at("/data/core.yaml").asText());

        PeerOptions options = PeerOptions.of(CoreYaml.read(core, variables(pod, 1)));

        assertThat(options.nodeOptions().identity().pkiId())
                .isEqualTo(second.identity().pkiId());
        assertThat(options.get(ServiceKeys.RENEWAL_TURN)).isEqualTo(1);
        assertThat(options.get(LedgerKeys.BACKUPS_INTERVAL)).hasHours(6);
        assertThat(MspDirectory.read(directory.resolve("org1-1-enrollment"), second.mspId())
                        .value())
                .isEqualTo(MspDirectory.read(second.msp(), second.mspId()).value());
        assertThatThrownBy(() -> PeerOptions.of(CoreYaml.read(core, variables(pod, 0))))
                .hasMessageContaining("org1-0-tls");
    }

    /** Writes a Secret's files as the kubelet does. */
    private void mount(JsonNode secret, JsonNode pod) throws IOException {
        for (JsonNode source : pod.findPath("projected").findValues("secret")) {
            for (JsonNode item : source.get("items")) {
                JsonNode content = secret.get("data").path(item.get("key").asText());
                if (source.get("name").equals(secret.at("/metadata/name")) && content.isTextual()) {
                    Path file = directory
                            .resolve("all/..1")
                            .resolve(item.get("path").asText());
                    Files.createDirectories(file.getParent());
                    Files.write(file, content.binaryValue());
                }
            }
        }
    }

    /** Expands the variables as the kubelet does. */
    private Map<String, String> variables(JsonNode pod, int ordinal) {
        Map<String, String> variables = new TreeMap<>();
        for (JsonNode variable : pod.at("/containers/0/env")) {
            String value = variable.path("value")
                    .asText(String.valueOf(ordinal))
                    .replace("/run/identity", directory.toString());
            for (Map.Entry<String, String> earlier : variables.entrySet()) {
                value = value.replace("$(" + earlier.getKey() + ")", earlier.getValue());
            }
            variables.put(variable.get("name").asText(), value);
        }
        return variables;
    }
}
