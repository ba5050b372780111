package dev.grapevine.chaincode.connection;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.install.Archive;
import dev.grapevine.chaincode.install.ChaincodePackage;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.GoDuration;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a chaincode is served, as {@code connection.json} in its package says.
 *
 * @param dialTimeout how long a connection may take to stand
 * @param tls empty for plain text
 */
public record ServiceAddress(Endpoint address, Duration dialTimeout, Optional<Tls> tls) {
    private static final String FILE = "connection.json";
    private static final Duration DIAL_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration LONGEST_DIAL = Duration.ofHours(1);
    /** A value that each peer fills in for itself; other expressions of Go's templates are refused. */
    private static final Pattern TEMPLATE = Pattern.compile("\\{\\{\\s*(.*?)\\s*}}");

    private static final JsonFactory JSON = new JsonFactory();

    /**
     * How the connection is secured.
     *
     * @param roots who may vouch for the chaincode's certificate, in PEM
     * @param certificate what this peer shows, in PEM; empty for nothing
     * @param key the private key of that certificate, in PEM
     * @param domain the name that the chaincode's certificate must have; empty for the host of the address
     */
    public record Tls(String roots, String certificate, String key, String domain) {
        /** Leaves out the key. */
        @Override
        public String toString() {
            return certificate.isEmpty() ? "TLS" : "mutual TLS";
        }
    }

    /**
     * Reads the file of a package.
     *
     * @param values for the templates in it, by name
     * @throws IOException if the file cannot be read, saying what to do
     */
    public static ServiceAddress of(ChaincodePackage installed, Map<String, String> values) throws IOException {
        ByteString file = Archive.find(installed.code(), FILE).orElse(null);
        if (file == null) {
            throw new IOException("there is no " + FILE + " in code.tar.gz, which says where the chaincode is served");
        }
        Map<String, String> fields = new HashMap<>();
        for (Map.Entry<String, String> field : fields(file).entrySet()) {
            fields.put(field.getKey(), fill(field.getValue(), values));
        }
        String address = fields.getOrDefault("address", "");
        if (!Endpoint.parse(address).isAccepted()) {
            throw new IOException("the address in " + FILE + " is '" + address + "', not host:port");
        }
        return new ServiceAddress(
                Endpoint.parse(address).value(), duration(fields.getOrDefault("dial_timeout", "")), tls(fields));
    }

    private static Map<String, String> fields(ByteString json) throws IOException {
        Map<String, String> fields = new HashMap<>();
        try (JsonParser parser = JSON.createParser(json.newInput())) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                throw new IOException(FILE + " holds no object");
            }
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                // Go's JSON reader takes the names of fields in any case.
                String name = parser.currentName().toLowerCase(Locale.ROOT);
                if (parser.nextToken().isScalarValue()) {
                    fields.put(name, parser.getText());
                }
                parser.skipChildren();
            }
        }
        return fields;
    }

    private static String fill(String text, Map<String, String> values) throws IOException {
        Matcher templates = TEMPLATE.matcher(text);
        StringBuilder filled = new StringBuilder();
        while (templates.find()) {
            String expression = templates.group(1);
            String value = expression.startsWith(".") ? values.get(expression.substring(1)) : null;
            if (value == null) {
                throw new IOException(FILE + " has '{{" + expression + "}}', and CHAINCODE_AS_A_SERVICE_BUILDER_CONFIG"
                        + " has no such value");
            }
            templates.appendReplacement(filled, Matcher.quoteReplacement(value));
        }
        return templates.appendTail(filled).toString();
    }

    private static Duration duration(String text) throws IOException {
        if (text.isEmpty()) {
            return DIAL_TIMEOUT;
        }
        return GoDuration.parse(text)
                .filter(duration -> !duration.isZero() && duration.compareTo(LONGEST_DIAL) <= 0)
                .orElseThrow(() -> new IOException("dial_timeout in " + FILE + " is '" + text
                        + "', not a duration such as 10s, of an hour at most"));
    }

    private static Optional<Tls> tls(Map<String, String> fields) throws IOException {
        if (!Boolean.parseBoolean(fields.get("tls_required"))) {
            return Optional.empty();
        }
        String roots = fields.getOrDefault("root_cert", "");
        if (roots.isEmpty()) {
            throw new IOException(FILE + " demands TLS and has no root_cert");
        }
        if (!Boolean.parseBoolean(fields.get("client_auth_required"))) {
            return Optional.of(new Tls(roots, "", "", fields.getOrDefault("domain", "")));
        }
        String certificate = fields.getOrDefault("client_cert", "");
        String key = fields.getOrDefault("client_key", "");
        if (certificate.isEmpty() || key.isEmpty()) {
            throw new IOException(FILE + " demands client authentication and lacks client_cert or client_key");
        }
        return Optional.of(new Tls(roots, certificate, key, fields.getOrDefault("domain", "")));
    }
}
