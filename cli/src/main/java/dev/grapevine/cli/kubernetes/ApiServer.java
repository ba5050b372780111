package dev.grapevine.cli.kubernetes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Json;
import dev.grapevine.comm.grpc.tls.TlsTrust;
import dev.grapevine.crypto.pem.PemText;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** Creates objects in the namespace of the pod that runs this process, as the pod's service account. */
record ApiServer(HttpClient client, URI namespace, String token) {
    private static final Path ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    static ApiServer ofThisPod() {
        if (Files.notExists(ACCOUNT)) {
            throw new CommandFailure(
                    "--create works only in a pod with a service account; elsewhere, pipe the output to 'kubectl apply --filename -'");
        }
        try {
            TrustManager trust =
                    TlsTrust.manager(PemText.read(ACCOUNT.resolve("ca.crt")).certificates());
            SSLContext tls = SSLContext.getInstance("TLS");
            tls.init(null, new TrustManager[] {trust}, null);
            return new ApiServer(
                    HttpClient.newBuilder().sslContext(tls).build(),
                    URI.create("https://kubernetes.default.svc/api/v1/namespaces/"
                            + Files.readString(ACCOUNT.resolve("namespace")).strip() + "/"),
                    Files.readString(ACCOUNT.resolve("token")).strip());
        } catch (IOException | GeneralSecurityException e) {
            throw new CommandFailure("the pod's service account cannot be used", e);
        }
    }

    /** Returns false if all objects exist already. It refuses to complete a set, whose certificates may be of other CAs. */
    boolean createAll(List<ObjectNode> objects) {
        List<String> existing = objects.stream()
                .filter(object -> !post(object, "?dryRun=All"))
                .map(ApiServer::name)
                .toList();
        if (existing.size() == objects.size()) {
            return false;
        }
        if (!existing.isEmpty()) {
            throw new CommandFailure("only some of the objects exist: " + String.join(", ", existing)
                    + "; choose another release name, or delete them and the release's volumes");
        }
        for (ObjectNode object : objects) {
            if (!post(object, "")) {
                throw new CommandFailure("somebody else has just created " + name(object));
            }
        }
        return true;
    }

    private static String name(ObjectNode object) {
        return object.at("/metadata/name").asText();
    }

    /** Returns false if the object exists. */
    private boolean post(ObjectNode object, String query) {
        HttpRequest request = HttpRequest.newBuilder(
                        namespace.resolve(object.path("kind").asText().toLowerCase(Locale.ROOT) + "s" + query))
                .timeout(TIMEOUT)
                .header("Authorization", "Bearer " + token)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(Json.line(object)))
                .build();
        try {
            HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
            return switch (response.statusCode()) {
                case HttpURLConnection.HTTP_CREATED -> true;
                case HttpURLConnection.HTTP_CONFLICT -> false;
                default -> throw new CommandFailure("the API server refuses " + name(object) + ": " + response.body());
            };
        } catch (IOException e) {
            throw new CommandFailure("the API server cannot be reached", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure("the call to the API server was interrupted", e);
        }
    }
}
