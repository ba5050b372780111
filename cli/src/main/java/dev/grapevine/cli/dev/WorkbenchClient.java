package dev.grapevine.cli.dev;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.Output;
import dev.grapevine.cli.console.WrongUsage;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The address of a development network's web page, to which the commands of {@code grapevine workbench} send their requests. */
final class WorkbenchClient {
    /** A save copies all ledgers, and may first wait for a contract's build. */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    @Option(
            names = "--url",
            paramLabel = "URL",
            defaultValue = "${env:GRAPEVINE_WORKBENCH:-http://localhost:7080}",
            description = "The web page of 'grapevine dev' (GRAPEVINE_WORKBENCH; ${DEFAULT-VALUE}).")
    private String url = "";

    @Mixin
    private Output output = new Output();

    /** Sends a request that changes the network, and prints the outcome. */
    void change(String route, String member, String value) {
        JsonNode response = send(request(route)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(Json.object().put(member, value).toString())));
        output.print(response, response.path("message").asText());
    }

    void printStatus() {
        JsonNode status = send(request("/status"));
        output.print(
                status,
                "saved states: " + names(status.path("saved")) + "\nheld blocks:  " + names(status.path("held")));
    }

    private static String names(JsonNode array) {
        List<String> names = new ArrayList<>();
        array.forEach(name -> names.add(name.asText()));
        return names.isEmpty() ? "none" : String.join(", ", names);
    }

    private HttpRequest.Builder request(String route) {
        try {
            return HttpRequest.newBuilder(URI.create(url).resolve(route)).timeout(TIMEOUT);
        } catch (IllegalArgumentException e) {
            throw new WrongUsage("'" + url + "' is not a valid --url; write it like http://localhost:7080", e);
        }
    }

    private JsonNode send(HttpRequest.Builder request) {
        CommandFailure absent = new CommandFailure("no development network answers at " + url
                + "; start one with 'grapevine dev', and load its .env file or give --url");
        try {
            JsonNode response = new ObjectMapper()
                    .readTree(HttpClient.newBuilder()
                            .version(HttpClient.Version.HTTP_1_1)
                            .build()
                            .send(request.build(), BodyHandlers.ofString())
                            .body());
            if (response.has("error")) {
                throw new CommandFailure(response.get("error").asText());
            } else if (!response.has("saved")) {
                throw absent;
            }
            return response;
        } catch (ConnectException | JacksonException e) {
            throw absent;
        } catch (IOException e) {
            throw new CommandFailure("the request to " + url + " has failed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure("the request was interrupted", e);
        }
    }
}
