package dev.grapevine.cli.chaincode;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.grapevine.base.json.GoJson;
import dev.grapevine.base.json.JsonException;
import dev.grapevine.chaincode.install.Archive;
import dev.grapevine.chaincode.install.ChaincodePackage;
import dev.grapevine.cli.console.Json;
import dev.grapevine.ledger.simulator.EndorsementException;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The strings of a {@code connection.json} as they are written, with their templates. An empty string is a setting that is off. */
record ServiceConnection(
        String address, String dialTimeout, String roots, String certificate, String key, String domain) {
    static final ServiceConnection NONE = new ServiceConnection("", "10s", "", "", "", "");

    private static final String FILE = "connection.json";

    /** Reads the connection in a package; {@link #NONE} if it has none or cannot be read, so that a broken package can be replaced. */
    static ServiceConnection in(ByteString packageFile, Consumer<String> warnings) {
        try {
            Optional<ByteString> file =
                    Archive.find(ChaincodePackage.read(packageFile).code(), FILE);
            return file.isEmpty() ? NONE : read(GoJson.parse(FILE, file.get()));
        } catch (IOException | EndorsementException e) {
            warnings.accept("the connection settings of the approved package cannot be read: " + e.getMessage());
            return NONE;
        }
    }

    private static ServiceConnection read(GoJson json) throws JsonException {
        GoJson timeout = json.field("dial_timeout");
        boolean tls = isOn(json.field("tls_required"));
        boolean mutual = tls && isOn(json.field("client_auth_required"));
        return new ServiceConnection(
                json.field("address").string(),
                timeout.kind() == GoJson.Kind.STRING ? timeout.string() : NONE.dialTimeout,
                tls ? json.field("root_cert").string() : "",
                mutual ? json.field("client_cert").string() : "",
                mutual ? json.field("client_key").string() : "",
                tls ? json.field("domain").string() : "");
    }

    /** Packages of earlier releases may have the value in quotes, or a template, which must not switch TLS off. */
    private static boolean isOn(GoJson flag) throws JsonException {
        String text = String.valueOf(flag.any());
        return Boolean.parseBoolean(text) || text.contains("{{");
    }

    ServiceConnection withAddress(String other) {
        return new ServiceConnection(other, dialTimeout, roots, certificate, key, domain);
    }

    ServiceConnection withoutTls() {
        return new ServiceConnection(address, dialTimeout, "", "", "", "");
    }

    /** Returns the text of the file. Package IDs depend on it, so its keys keep their order. */
    String json() {
        ObjectNode json = Json.object()
                .put("address", address)
                .put("dial_timeout", dialTimeout)
                .put("tls_required", !roots.isEmpty());
        if (!roots.isEmpty()) {
            json.put("root_cert", roots);
        }
        if (!certificate.isEmpty()) {
            json.put("client_auth_required", true)
                    .put("client_cert", certificate)
                    .put("client_key", key);
        }
        if (!domain.isEmpty()) {
            json.put("domain", domain);
        }
        return Json.line(json);
    }

    /** Returns the settings as {@code deploy} reports their changes. */
    Map<String, String> settings() {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("address", address);
        settings.put("TLS CA", fingerprint(roots));
        settings.put("TLS client certificate", fingerprint(certificate));
        settings.values().removeIf(String::isEmpty);
        return settings;
    }

    private static String fingerprint(String pem) {
        return pem.isEmpty() ? "" : Change.fingerprint(ByteString.copyFromUtf8(pem));
    }

    /** Leaves out the key. */
    @Override
    public String toString() {
        return settings().toString();
    }
}
