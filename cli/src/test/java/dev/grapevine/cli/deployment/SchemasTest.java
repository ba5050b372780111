package dev.grapevine.cli.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.grapevine.cli.console.Json;
import dev.grapevine.proto.RecordedNetwork;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** The compose file and the Kubernetes manifests satisfy their official schemas. CONTRIBUTING.md says where to get those. */
@EnabledIfSystemProperty(
        named = "schemas",
        matches = ".+",
        disabledReason = "give the folder of the schemas in -Dschemas")
class SchemasTest {
    private static ObjectNode schema(String name) {
        return (ObjectNode) RecordedNetwork.json(Path.of(System.getProperty("schemas"), name));
    }

    private static List<?> faults(ObjectNode schema, JsonNode document) {
        // Without its addresses the validator fetches nothing.
        schema.remove(List.of("$schema", "$id", "id"));
        return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                .getSchema(schema.toString())
                .validate(document.toString(), InputFormat.JSON);
    }

    private static List<?> faultsInKubernetes(JsonNode manifest) {
        boolean core = manifest.get("apiVersion").asText().equals("v1");
        JsonNode types = schema(core ? "api__v1_openapi.json" : "apis__apps__v1_openapi.json")
                .get("components");
        // The API server refuses unknown fields, though its schema does not say so.
        types.get("schemas")
                .valueStream()
                .filter(type -> type.has("properties"))
                .forEach(type -> ((ObjectNode) type).put("additionalProperties", false));
        String type = "io.k8s.api." + (core ? "core" : "apps") + ".v1."
                + manifest.get("kind").asText();
        ObjectNode root = Json.object().put("$ref", "#/components/schemas/" + type);
        return faults(root.set("components", types), manifest);
    }

    @Test
    void theComposeFileIsValid() {
        assertThat(faults(schema("compose-spec.json"), Manifests.one("compose/compose.yaml")))
                .isEmpty();
    }

    @Test
    void theManifestsAreValid() {
        assertThat(Manifests.texts(
                        Manifests.one("kubernetes/kustomization.yaml").get("resources")))
                .flatMap(file -> Manifests.all("kubernetes/" + file))
                .filteredOn(manifest -> !manifest.get("kind").asText().equals("NetworkPolicy"))
                .hasSize(4)
                .allSatisfy(manifest -> assertThat(faultsInKubernetes(manifest)).isEmpty());
    }

    @Test
    void aMisspeltFieldWouldBeNoticed() {
        JsonNode compose = Manifests.one("compose/compose.yaml");
        JsonNode statefulSet = Manifests.one("kubernetes/statefulset.yaml");
        ((ObjectNode) compose.at("/services/genesis")).put("readonly", true);
        ((ObjectNode) statefulSet.at("/spec/template/spec/securityContext")).put("runAsNonroot", true);

        assertThat(faults(schema("compose-spec.json"), compose)).asString().contains("readonly");
        assertThat(faultsInKubernetes(statefulSet)).asString().contains("runAsNonroot");
    }
}
