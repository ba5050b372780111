package dev.grapevine.cli.kubernetes;

import com.google.protobuf.ByteString;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.yaml.YamlText;
import dev.grapevine.cli.client.PemFiles;
import dev.grapevine.cli.client.TlsDirectory;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.crypto.msp.MspVersion;
import dev.grapevine.crypto.msp.X509SigningIdentity;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.crypto.pem.PemFault;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.proto.MspId;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Reads a member's {@code msp} and {@code tls}, as cryptogen or Fabric CA writes them, into the keys of the chart's Secrets. */
record MemberDirectory(Path directory) {
    /** The chart's {@code _identity.tpl} mounts this many files of each of these kinds. */
    private static final int FILES_OF_A_KIND = 4;

    static final String CRLS = "crls.pem";
    static final String CONFIG = "config.yaml";

    private static final String UNITS = "OrganizationalUnitIdentifiers";
    private static final String ROLES = "NodeOUs";
    private static final String CERTIFICATE = "Certificate";

    static final List<String> KINDS =
            List.of("cacerts", "intermediatecerts", "admincerts", "tlscacerts", "tlsintermediatecerts");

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
                mounted.put(files.get(i).toAbsolutePath().normalize(), kind + "/" + i + ".pem");
            }
        }
        requireReadableCrls(directory.resolve("msp/crls"));
        ByteString revocations = new PemFiles(directory.resolve("msp/crls")).joined();
        if (!revocations.isEmpty()) {
            keys.put(CRLS, revocations);
        }
        Path config = directory.resolve("msp/config.yaml");
        if (FileLookup.existsUnchecked(config)) {
            keys.put(CONFIG, ByteString.copyFromUtf8(adapted(config, mounted)));
        }
        return keys;
    }

    /** A file without PEM text would be left out, so no peer could warn that it revokes nobody. */
    private static void requireReadableCrls(Path crls) {
        if (!FileLookup.existsUnchecked(crls)) {
            return;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(crls, "[!.]*.{pem,crl,der}")) {
            for (Path file : files) {
                ByteString text = Input.read(file);
                if (!text.isEmpty() && Pem.first(text).isEmpty()) {
                    throw new CommandFailure(file + " " + new PemFault(text).noRevocationList());
                }
            }
        } catch (IOException e) {
            throw new CommandFailure("cannot read", crls, e);
        }
    }

    /** A path that leads nowhere in the pod would let every CA of the MSP issue that role. */
    private static String adapted(Path config, Map<Path, String> mounted) {
        if (!(YamlText.parse(Input.read(config)) instanceof Map<?, ?> root)) {
            return "";
        }
        UnaryOperator<String> inPod = path -> Optional.ofNullable(
                        mounted.get(config.resolveSibling(path).toAbsolutePath().normalize()))
                .orElseThrow(() -> new CommandFailure(
                        config + " names " + path + ", which is no certificate in cacerts or intermediatecerts"));
        Map<Object, Object> adapted = new LinkedHashMap<>(root);
        if (root.get(UNITS) instanceof List<?> units) {
            adapted.put(UNITS, units.stream().map(unit -> withPath(unit, inPod)).toList());
        }
        if (root.get(ROLES) instanceof Map<?, ?> given) {
            Map<Object, Object> roles = new LinkedHashMap<>(given);
            roles.replaceAll((role, unit) -> withPath(unit, inPod));
            adapted.put(ROLES, roles);
        }
        return YamlText.write(adapted);
    }

    private static Object withPath(Object unit, UnaryOperator<String> inPod) {
        if (unit instanceof Map<?, ?> entry && entry.get(CERTIFICATE) instanceof String path && !path.isEmpty()) {
            Map<Object, Object> adapted = new LinkedHashMap<>(entry);
            adapted.put(CERTIFICATE, inPod.apply(path));
            return adapted;
        }
        return unit;
    }

    Map<String, ByteString> enrollment() {
        return pair(Input.read(pemFiles("msp/signcerts").get(0)), directory.resolve("msp/keystore"));
    }

    Map<String, ByteString> tls() {
        TlsDirectory.ServerFiles tls = new TlsDirectory(directory.resolve("tls")).serverFiles();
        return new TreeMap<>(Map.of("tls.crt", tls.chain(), "tls.key", tls.key(), "ca.crt", tls.authorities()));
    }

    X509Certificate tlsCertificate() {
        return new PemText("the TLS certificate in " + directory, Objects.requireNonNull(tls().get("tls.crt")))
                .certificates()
                .get(0);
    }

    private static Map<String, ByteString> pair(ByteString certificate, Path keystore) {
        return new TreeMap<>(Map.of("tls.crt", certificate, "tls.key", new PemFiles(keystore).keyOf(certificate)));
    }

    private List<Path> pemFiles(String name) {
        return new PemFiles(directory.resolve(name)).list();
    }
}
