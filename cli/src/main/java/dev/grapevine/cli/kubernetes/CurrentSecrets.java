package dev.grapevine.cli.kubernetes;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import dev.grapevine.cli.CommandFailure;
import dev.grapevine.cli.Input;
import dev.grapevine.comm.grpc.TlsTrust;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.crypto.pem.PemText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Secrets that a release has in the cluster.
 *
 * @param bySuffix by the part of their name that follows the release's
 */
record CurrentSecrets(Map<String, JsonNode> bySuffix) {
    static final CurrentSecrets UNKNOWN = new CurrentSecrets(Map.of());

    /** Empty input is refused, because that is what a failed {@code kubectl} leaves in a pipe. */
    static CurrentSecrets read(Path file, String release) {
        JsonNode items = parse(file).path("items");
        if (!items.isArray()) {
            throw noList();
        }
        Map<String, JsonNode> found = new HashMap<>();
        for (JsonNode item : items) {
            String name = item.at("/metadata/name").asText();
            if (name.startsWith(release + "-") && found.put(name.substring(release.length() + 1), item) != null) {
                throw new CommandFailure(
                        "--current has " + name + " twice; list only the Secrets of the release's namespace");
            }
        }
        if (!found.containsKey("msp") && !found.containsKey("crls")) {
            throw new CommandFailure("--current lacks the Secret " + release
                    + "-msp; list the Secrets of the release's namespace, or leave out --current for a new release");
        }
        return new CurrentSecrets(found);
    }

    private static JsonNode parse(Path file) {
        try {
            return new ObjectMapper()
                    .readTree(
                            file.toString().equals("-")
                                    ? System.in
                                    : Input.read(file).newInput());
        } catch (JsonProcessingException mayQuoteAKey) {
            throw noList();
        } catch (IOException e) {
            throw new CommandFailure("cannot read", file, e);
        }
    }

    private static CommandFailure noList() {
        return new CommandFailure(
                "--current has no list of Secrets; give it the output of 'kubectl get secrets --output json'");
    }

    Optional<String> namespace() {
        return Optional.ofNullable(bySuffix.get("msp"))
                .map(secret -> secret.at("/metadata/namespace").textValue());
    }

    /** Returns the CRLs in DER. Earlier releases have them only in the MSP's Secret. */
    List<ByteString> crls() {
        return Stream.of("crls", "msp")
                .flatMap(suffix -> Pem.all(data(suffix).getOrDefault(MemberDirectory.CRLS, ByteString.EMPTY)).stream())
                .map(Pem::content)
                .toList();
    }

    /** Returns the names in the TLS certificate of a pod or a member. */
    List<String> hostsOf(String member) {
        ByteString pem = data(member + "-tls").getOrDefault("tls.crt", ByteString.EMPTY);
        return Pem.first(pem).isEmpty()
                ? List.of()
                : TlsTrust.hostsOf(new PemText("a certificate in --current", pem)
                        .certificates()
                        .get(0));
    }

    /** Returns the directories, such as {@code admincerts}, in which a new MSP has other certificates than the current one. */
    List<String> changedBy(Map<String, ByteString> msp) {
        Map<String, ByteString> current = data("msp");
        return MemberDirectory.KINDS.stream()
                .filter(kind ->
                        !current.isEmpty() && !certificates(current, kind).equals(certificates(msp, kind)))
                .toList();
    }

    private static Set<ByteString> certificates(Map<String, ByteString> msp, String kind) {
        return msp.entrySet().stream()
                .filter(file -> file.getKey().startsWith(kind + "-"))
                .flatMap(file -> Pem.all(file.getValue()).stream())
                .map(Pem::content)
                .collect(Collectors.toSet());
    }

    private Map<String, ByteString> data(String suffix) {
        return Stream.ofNullable(bySuffix.get(suffix))
                .flatMap(secret -> secret.path("data").properties().stream())
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        file -> ByteString.copyFrom(
                                Base64.getDecoder().decode(file.getValue().asText()))));
    }
}
