package dev.grapevine.cli.kubernetes;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.CommandFailure;
import dev.grapevine.cli.Input;
import dev.grapevine.crypto.msp.MspVersion;
import dev.grapevine.crypto.msp.X509SigningIdentity;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.crypto.pem.PemKey;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.proto.MspId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads a member's {@code msp} and {@code tls}, as cryptogen or Fabric CA writes them, into the keys of the chart's Secrets. */
record MemberDirectory(Path directory) {
    /** The chart's {@code _identity.tpl} mounts this many files of each of these kinds. */
    private static final int FILES_OF_A_KIND = 4;

    private static final List<String> KINDS =
            List.of("cacerts", "intermediatecerts", "admincerts", "tlscacerts", "tlsintermediatecerts");

    private static final Pattern CERTIFICATE_PATH =
            Pattern.compile("(?m)#.*$|\\bCertificate: *[\"']?([^\\s\"',}]+)[\"']?");

    /** Fails unless the MSP has a usable signing identity. */
    MemberDirectory withIdentity() {
        Path msp = directory.resolve("msp");
        X509SigningIdentity unused = Input.accepted(
                X509SigningIdentity.ofDirectory(
                        msp, new MspId("any"), MspVersion.V3_0, SignatureProvider.bouncyCastle()),
                "the MSP directory " + msp + " cannot be used");
        return this;
    }

    /** Returns the public part of the MSP, with numbered file names to which {@code config.yaml} is adapted. */
    Map<String, ByteString> msp() {
        Map<String, ByteString> keys = new TreeMap<>();
        Map<Path, String> mounted = new HashMap<>();
        for (String kind : KINDS) {
            List<Path> files = pemFiles("msp/" + kind);
            if (files.size() > FILES_OF_A_KIND) {
                throw new CommandFailure(directory.resolve("msp/" + kind) + " has " + files.size()
                        + " certificates, and the chart mounts at most " + FILES_OF_A_KIND);
            }
            for (int i = 0; i < files.size(); i++) {
                keys.put(kind + "-" + i + ".pem", Input.read(files.get(i)));
                mounted.put(files.get(i).normalize(), kind + "/" + i + ".pem");
            }
        }
        ByteString revocations = joined("msp/crls");
        if (!revocations.isEmpty()) {
            keys.put("crls.pem", revocations);
        }
        Path config = directory.resolve("msp/config.yaml");
        if (Files.exists(config)) {
            keys.put("config.yaml", ByteString.copyFromUtf8(adapted(config, mounted)));
        }
        return keys;
    }

    /** A path that leads nowhere in the pod would let every CA of the MSP issue that role. */
    private static String adapted(Path config, Map<Path, String> mounted) {
        return CERTIFICATE_PATH.matcher(Input.read(config).toStringUtf8()).replaceAll(match -> {
            if (match.group(1) == null) {
                return "";
            }
            String path = mounted.get(config.resolveSibling(match.group(1)).normalize());
            if (path == null) {
                throw new CommandFailure(config + " names " + match.group(1)
                        + ", which is no certificate in cacerts or intermediatecerts");
            }
            return "Certificate: " + path;
        });
    }

    Map<String, ByteString> enrollment() {
        return pair(Input.read(pemFiles("msp/signcerts").get(0)), "msp/keystore");
    }

    Map<String, ByteString> tls() {
        String name = Files.exists(directory.resolve("tls/client.crt"))
                        && Files.notExists(directory.resolve("tls/server.crt"))
                ? "client"
                : "server";
        Map<String, ByteString> keys =
                pair(joined(tlsPath(name + ".crt", "signcerts")), tlsPath(name + ".key", "keystore"));
        keys.put("ca.crt", joined(tlsPath("ca.crt", "tlscacerts")).concat(joined("tls/tlsintermediatecerts")));
        return keys;
    }

    private String tlsPath(String ofCryptogen, String ofFabricCa) {
        return Stream.of("tls/" + ofCryptogen, "tls/" + ofFabricCa)
                .filter(path -> !pemFiles(path).isEmpty())
                .findFirst()
                .orElseThrow(() -> new CommandFailure(
                        directory.resolve("tls") + " has no PEM text in " + ofCryptogen + " or in " + ofFabricCa));
    }

    /** Fabric CA leaves the keys of earlier enrollments in a keystore. */
    private Map<String, ByteString> pair(ByteString certificate, String keystore) {
        PublicKey wanted = new PemText("a certificate file in " + directory, certificate)
                .certificates()
                .get(0)
                .getPublicKey();
        Pem key = Pem.all(joined(keystore)).stream()
                .filter(block -> PemKey.of(block)
                        .filter(found -> found.belongsTo(wanted))
                        .isPresent())
                .findFirst()
                .orElseThrow(() ->
                        new CommandFailure(directory.resolve(keystore) + " does not have the key of its certificate"));
        return new TreeMap<>(Map.of("tls.crt", certificate, "tls.key", Pem.encode(key.type(), key.content())));
    }

    private ByteString joined(String path) {
        return ByteString.copyFrom(pemFiles(path).stream()
                .flatMap(file -> Pem.all(Input.read(file)).stream())
                .map(block -> Pem.encode(block.type(), block.content()))
                .toList());
    }

    /** Lists a PEM file, or the PEM files of a directory. */
    private List<Path> pemFiles(String name) {
        Path path = directory.resolve(name);
        try (Stream<Path> files = Files.isDirectory(path) ? Files.list(path) : Stream.of(path)) {
            return files.filter(file -> Files.isRegularFile(file)
                            && Pem.first(Input.read(file)).isPresent())
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new CommandFailure("cannot read", path, e);
        }
    }
}
