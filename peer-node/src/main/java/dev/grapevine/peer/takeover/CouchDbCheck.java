package dev.grapevine.peer.takeover;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.ledger.document.Json;
import dev.grapevine.ledger.document.JsonReader;
import dev.grapevine.ledger.document.JsonWriter;
import dev.grapevine.ledger.query.IndexDefinition;
import dev.grapevine.node.config.Settings;
import dev.grapevine.node.doctor.Finding;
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
import java.util.Map;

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
            for (Json name : elements(get("_all_dbs"))) {
                String database = text(name);
                if (!database.startsWith("_")) {
                    Json listed = get(URLEncoder.encode(database, StandardCharsets.UTF_8) + "/_index");
                    for (Json index : elements(member(listed, "indexes"))) {
                        if (member(index, "ddoc") instanceof Json.Text
                                && ofPackages.stream().noneMatch(own -> isEqual(own, index))) {
                            findings.add(Finding.wrong(
                                    "no installed package defines the index "
                                            + text(member(index, "name")) + " of CouchDB's database " + database
                                            + ": " + JsonWriter.write(member(index, "def")),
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

    private static boolean isEqual(IndexDefinition own, Json index) {
        List<String> columns = new ArrayList<>();
        elements(member(member(index, "def"), "fields"))
                .forEach(field -> columns.addAll(members(field).keySet()));
        String designDocument = text(member(index, "ddoc")).replaceFirst("^_design/", "");
        return own.names().equals(List.of(designDocument, text(member(index, "name"))))
                && own.columns().equals(columns.stream().distinct().toList());
    }

    private static Map<String, Json> members(Json value) {
        return value instanceof Json.Members object ? object.byName() : Map.of();
    }

    private static Json member(Json object, String name) {
        return members(object).getOrDefault(name, Json.Literal.NULL);
    }

    private static List<Json> elements(Json value) {
        return value instanceof Json.Array array ? array.elements() : List.of();
    }

    private static String text(Json value) {
        return value instanceof Json.Text text ? text.value() : "";
    }

    private Json get(String path) throws IOException {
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
            return new JsonReader(ByteString.copyFromUtf8(response.body()), JsonReader.Kind.DEFINITION).whole();
        } catch (JsonReader.MalformedException e) {
            throw new IOException("the response to GET /" + path + " is not JSON: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
