package dev.grapevine.cli.node.takeover;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.grapevine.ledger.query.IndexDefinition;
import dev.grapevine.node.config.Settings;
import dev.grapevine.node.doctor.Finding;
import dev.grapevine.proto.Printable;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** Asks the Go peer's CouchDB for indexes that no installed package defines. A takeover would lose those, since it never calls CouchDB. */
final class CouchDbCheck {
    private static final String KEYS = "ledger.state.couchDBConfig.";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final String REMEDY = "Queries that sort by such an index would fail, and others would scan. Add"
            + " its definition to the package's META-INF, or delete the index if no query needs it.";

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(TIMEOUT)
            .build();
    private final String address;
    private final String user;
    private final String password;

    CouchDbCheck(Settings settings) {
        address = settings.text(KEYS + "couchDBAddress", "");
        user = settings.text(KEYS + "username", "");
        password = settings.text(KEYS + "password", "");
    }

    List<Finding> run(List<IndexDefinition> ofPackages) {
        List<Finding> findings = new ArrayList<>();
        try {
            for (JsonNode name : get("_all_dbs")) {
                String database = name.asText();
                if (!database.startsWith("_")) {
                    JsonNode listed = get(URLEncoder.encode(database, StandardCharsets.UTF_8) + "/_index");
                    for (JsonNode index : listed.path("indexes")) {
                        if (index.hasNonNull("ddoc") && ofPackages.stream().noneMatch(own -> isEqual(own, index))) {
                            findings.add(Finding.wrong(
                                    "no installed package defines the index "
                                            + index.path("name").asText() + " of CouchDB's database " + database
                                            + ": " + index.path("def"),
                                    "",
                                    REMEDY));
                        }
                    }
                }
            }
            if (findings.isEmpty()) {
                findings.add(Finding.good("the installed packages define all indexes in CouchDB"));
            }
        } catch (IOException | IllegalArgumentException e) {
            findings.add(Finding.wrong(
                    "CouchDB at '" + address + "' cannot be asked for indexes that were created by hand: "
                            + Printable.reason(e),
                    KEYS + "couchDBAddress",
                    "Run this command with the Go peer's network and variables. Grapevine itself needs no CouchDB,"
                            + " so ignore this if all indexes come from packages."));
        }
        return findings;
    }

    private static boolean isEqual(IndexDefinition own, JsonNode index) {
        List<String> columns = new ArrayList<>();
        index.path("def").path("fields").forEach(field -> field.fieldNames().forEachRemaining(columns::add));
        String designDocument = index.path("ddoc").asText().replaceFirst("^_design/", "");
        return own.names().equals(List.of(designDocument, index.path("name").asText()))
                && own.columns().equals(columns.stream().distinct().toList());
    }

    private JsonNode get(String path) throws IOException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://" + address + "/" + path))
                .timeout(TIMEOUT);
        if (!user.isEmpty()) {
            byte[] credentials = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
            request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials));
        }
        try {
            HttpResponse<String> response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() != 200) {
                throw new IOException("GET /" + path + " has the status " + response.statusCode());
            }
            return new ObjectMapper().readTree(response.body());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
