package dev.grapevine.cli.dev;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The inputs are shortened metadata of the three contract APIs. */
class FunctionsViewTest {
    @TempDir
    Path sources;

    private JsonNode functions(String metadata) {
        return FunctionsView.of(metadata, ParameterNames.in(sources)).json().path("functions");
    }

    private static List<String> signatures(JsonNode functions) {
        return functions
                .valueStream()
                .map(function -> (function.path("query").asBoolean() ? "query " : "")
                        + function.path("function").asText()
                        + function.path("parameters")
                                .valueStream()
                                .map(parameter -> parameter.path("name").asText() + " "
                                        + parameter.path("type").asText())
                                .collect(Collectors.joining(", ", "(", ")")))
                .toList();
    }

    @Test
    void plainJavaScriptGetsItsNamesFromTheSourceUnlessThatIsAmbiguous() throws IOException {
        Files.writeString(sources.resolve("index.js"), """
                class Assets extends Contract {
                  // async ReadAsset(ctx, old) {
                  async ReadAsset(ctx, id) {
                    return this.ReadAsset(ctx, other);
                  }
                  async Ready(ctx, asset) {}
                }
                class Owners extends Contract {
                  async Ready(ctx, owner) {}
                }
                """);
        JsonNode functions = functions("""
                {"contracts": {
                  "Assets": {"contractInstance": {"default": true}, "transactions": [
                    {"name": "ReadAsset", "tags": ["SUBMIT"], "parameters": [{"name": "arg0", "schema": {"type": "string"}}]}]},
                  "Owners": {"contractInstance": {}, "transactions": [
                    {"name": "Ready", "tags": ["SUBMIT"], "parameters": [{"name": "arg0", "schema": {"type": "string"}}]}]},
                  "org.hyperledger.fabric": {"transactions": [{"name": "GetMetadata"}]}}}
                """);
        assertThat(signatures(functions)).containsExactly("query ReadAsset(id string)", "Owners:Ready(arg0 string)");
    }

    @Test
    void typeScriptSaysWhichFunctionsAreQueries() {
        JsonNode functions = functions("""
                {"contracts": {"Assets": {"contractInstance": {"default": true}, "transactions": [
                  {"name": "GetTicket", "tag": ["SUBMIT", "submitTx"], "parameters": [{"name": "urgent", "schema": {"type": "boolean"}}]},
                  {"name": "Total", "tag": ["EVALUATE"]}]}}}
                """);
        assertThat(signatures(functions)).containsExactly("GetTicket(urgent boolean)", "query Total()");
        assertThat(functions.at("/0/parameters/0/choices").toString()).isEqualTo("[\"true\",\"false\"]");
    }

    @Test
    void aGoStructThatContainsItselfHasATemplate() throws IOException {
        Files.writeString(sources.resolve("main.go"), """
                func (c *Trees) Plant(
                    ctx contractapi.TransactionContextInterface,
                    x, y int, // in metres
                    tree Tree,
                ) error {
                """);
        JsonNode functions = functions("""
                {"contracts": {"Trees": {"default": true, "transactions": [{"name": "Plant", "tag": ["submit", "SUBMIT"], "parameters": [
                   {"name": "param0", "schema": {"type": "integer", "format": "int64"}},
                   {"name": "param1", "schema": {"type": "integer", "format": "int64"}},
                   {"name": "param2", "schema": {"$ref": "#/components/schemas/Tree"}}]}]}},
                 "components": {"schemas": {"Tree": {"properties": {"twigs": {"type": "array", "items": {"$ref": "Tree"}}}}}}}
                """);
        assertThat(signatures(functions)).containsExactly("Plant(x int64, y int64, tree Tree)");
        assertThat(functions.at("/0/parameters/2/template").asText()).isEqualTo("{\"twigs\":[{\"twigs\":[{}]}]}");
    }

    @Test
    void javasFunctionsAreQualified() {
        JsonNode functions = functions("""
                {"contracts": {"claims": {"transactions": [{"name": "owners", "tags": ["EVALUATE", "QUERY"], "parameters": [
                  {"name": "names", "schema": {"type": "array", "items": {"type": "string"}}}]}]}}}
                """);
        assertThat(signatures(functions)).containsExactly("query claims:owners(names string[])");
    }

    @Test
    void aBrokenClassTransformerGetsAHint() {
        assertThat(FunctionsView.refused("classToPlain is not a function")
                        .path("note")
                        .asText())
                .contains("class-transformer@0.4.0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "OK", "[1]", "{\"contracts\": {\"a\": 1}}"})
    void anyOtherResultHasNoFunctions(String result) {
        assertThat(functions(result)).isEmpty();
    }
}
