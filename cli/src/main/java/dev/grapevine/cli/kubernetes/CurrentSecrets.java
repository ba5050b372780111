package dev.grapevine.cli.kubernetes;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import dev.grapevine.base.yaml.YamlText;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.comm.grpc.tls.TlsTrust;
import dev.grapevine.crypto.msp.Identity;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.msp.X509SigningIdentity;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Secrets that a release has in the cluster.
 *
 * @param bySuffix by the part of their name that follows the release's
 */
record CurrentSecrets(Map<String, JsonNode> bySuffix) {
    static final CurrentSecrets UNKNOWN = new CurrentSecrets(Map.of());

    private static final Pattern ENROLLMENT = Pattern.compile("(\\d{1,9})-enrollment");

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
        return Stream.of("crls", "crls-copy", "msp")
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

    /** Returns the parts, such as {@code admincerts} or {@code config.yaml}, in which a new MSP differs from the current one. */
    List<String> changedBy(Map<String, ByteString> msp) {
        Map<String, ByteString> current = data("msp");
        List<String> changed = new ArrayList<>(MemberDirectory.KINDS);
        changed.removeIf(kind -> certificates(current, kind).equals(certificates(msp, kind)));
        if (!roles(current).equals(roles(msp))) {
            changed.add(MemberDirectory.CONFIG);
        }
        return current.isEmpty() ? List.of() : changed;
    }

    /** Whether the current MSP has a {@code config.yaml} with some content, and the new one has none. */
    boolean losesRolesWith(Map<String, ByteString> msp) {
        return !roles(data("msp")).isEmpty() && roles(msp).isEmpty();
    }

    private static Map<?, ?> roles(Map<String, ByteString> msp) {
        return YamlText.parse(msp.getOrDefault(MemberDirectory.CONFIG, ByteString.EMPTY)) instanceof Map<?, ?> root
                ? root
                : Map.of();
    }

    /** Whether a new MSP has none of the current root CAs and accepts none of the current peers. A renewed CA does accept them. */
    boolean isForeign(Map<String, ByteString> files, Msp msp) {
        Set<ByteString> roots = certificates(data("msp"), "cacerts");
        return !roots.isEmpty()
                && Collections.disjoint(roots, certificates(files, "cacerts"))
                && pods().stream().allMatch(pod -> refusalOf(pod, msp).isPresent());
    }

    /** Returns the ordinals of the pods that have an enrollment certificate. */
    List<Integer> pods() {
        return bySuffix.keySet().stream()
                .map(ENROLLMENT::matcher)
                .filter(Matcher::matches)
                .map(name -> Integer.valueOf(name.group(1)))
                .filter(pod -> !enrollmentOf(pod).isEmpty())
                .sorted()
                .toList();
    }

    private ByteString enrollmentOf(int pod) {
        return data(pod + "-enrollment").getOrDefault("tls.crt", ByteString.EMPTY);
    }

    /** Returns the reason for which a pod's peer would refuse its own certificate under an MSP. */
    Optional<Rejection> refusalOf(int pod, Msp msp) {
        Verdict<Identity> identity = X509SigningIdentity.member(msp, enrollmentOf(pod));
        return identity.isAccepted() ? Optional.empty() : Optional.of(identity.rejection());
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
