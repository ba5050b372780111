package dev.grapevine.chaincode.connection;

import com.google.protobuf.ByteString;
import dev.grapevine.base.GoDuration;
import dev.grapevine.base.Printable;
import dev.grapevine.base.json.GoJson;
import dev.grapevine.base.json.JsonException;
import dev.grapevine.chaincode.install.Archive;
import dev.grapevine.chaincode.install.ChaincodePackage;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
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
    private static final Duration SHORTEST_DIAL = Duration.ofMillis(1);
    private static final String TLS_REQUIRED = "tls_required";
    private static final String CLIENT_AUTH_REQUIRED = "client_auth_required";

    /** A target with a scheme of gRPC for Go: the scheme, the authority, and the host with its port. */
    private static final Pattern TARGET = Pattern.compile("(?i)(dns|passthrough):(?!\\d+$)(?://([^/]*)/|/)?(.*)");

    private static final Pattern UNIX_SOCKET = Pattern.compile("(?i)unix(-abstract)?:(?!\\d+$).*");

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
     * Reads the file of an installed package.
     *
     * @throws IOException if the file is missing or wrong, with the position and the cause
     */
    public static ServiceAddress of(ChaincodePackage installed, TemplateValues values) throws IOException {
        return parse(file(installed), values);
    }

    /**
     * Checks the file of a package that is about to be installed. Like Fabric, it refuses {@code "true"} in quotes. {@link #of} accepts
     * that, because earlier releases installed such packages.
     */
    public static void check(ChaincodePackage offered, TemplateValues values) throws IOException {
        ByteString file = file(offered);
        GoJson json = GoJson.parse(FILE, file);
        json.field(TLS_REQUIRED).bool();
        json.field(CLIENT_AUTH_REQUIRED).bool();
        parse(file, values);
    }

    /** Reads a {@code connection.json} that an external builder has released. The builder has filled in any templates. */
    public static ServiceAddress ofReleased(ByteString file) throws JsonException {
        return parse(file, TemplateValues.VERBATIM);
    }

    /** Reads the contents of a package's {@code connection.json}. */
    public static ServiceAddress parse(ByteString file, TemplateValues values) throws JsonException {
        GoJson json = GoJson.parse(FILE, file);
        return new ServiceAddress(
                endpoint(json.field("address"), values),
                dialTimeout(json.field("dial_timeout"), values),
                tls(json, values));
    }

    private static ByteString file(ChaincodePackage contents) throws IOException {
        return Archive.find(contents.sources(), FILE)
                .orElseThrow(() -> new IOException(
                        "there is no " + FILE + " in code.tar.gz, which says where the chaincode is served"));
    }

    private static Endpoint endpoint(GoJson field, TemplateValues values) throws JsonException {
        String target = required(field, values, "");
        String is = "is '" + Printable.of(target) + "', ";
        if (UNIX_SOCKET.matcher(target).matches()) {
            throw field.error(is + "but Unix sockets are not supported; use host:port");
        }
        String hostAndPort = target;
        Matcher uri = TARGET.matcher(target);
        if (uri.matches()) {
            boolean dns = uri.group(1).equalsIgnoreCase("dns");
            if (dns && uri.group(2) != null && !uri.group(2).isEmpty()) {
                throw field.error(is + "but choosing a DNS server is not supported; use dns:///host:port");
            }
            boolean lacksPort = !uri.group(3).contains(":") || uri.group(3).endsWith("]");
            hostAndPort = uri.group(3) + (dns && lacksPort && !uri.group(3).isEmpty() ? ":443" : "");
        }
        Verdict<Endpoint> endpoint =
                Endpoint.parse(hostAndPort.startsWith(":") ? "localhost" + hostAndPort : hostAndPort);
        return endpoint.accepted().orElseThrow(() -> field.error(is + "not host:port"));
    }

    /** A Go peer reads a number as nanoseconds, and zero as the default. */
    private static Duration dialTimeout(GoJson field, TemplateValues values) throws JsonException {
        String text = field.kind() == GoJson.Kind.NUMBER ? (long) field.float64() + "ns" : values.fill(field);
        Duration timeout = GoDuration.parse(text.isEmpty() ? "0" : text)
                .filter(duration -> duration.isZero() || duration.compareTo(SHORTEST_DIAL) >= 0)
                .orElseThrow(() ->
                        field.error("is '" + Printable.of(text) + "', not a duration of at least 1ms such as \"10s\""));
        if (timeout.isZero()) {
            return DIAL_TIMEOUT;
        }
        return timeout.compareTo(LONGEST_DIAL) > 0 ? LONGEST_DIAL : timeout;
    }

    private static Optional<Tls> tls(GoJson json, TemplateValues values) throws JsonException {
        if (!flag(json.field(TLS_REQUIRED), values)) {
            return Optional.empty();
        }
        String roots = required(json.field("root_cert"), values, ", but " + TLS_REQUIRED + " is true");
        String domain = values.fill(json.field("domain"));
        if (!flag(json.field(CLIENT_AUTH_REQUIRED), values)) {
            return Optional.of(new Tls(roots, "", "", domain));
        }
        String because = ", but " + CLIENT_AUTH_REQUIRED + " is true";
        return Optional.of(new Tls(
                roots,
                required(json.field("client_cert"), values, because),
                required(json.field("client_key"), values, because),
                domain));
    }

    private static boolean flag(GoJson field, TemplateValues values) throws JsonException {
        String quoted = field.kind() == GoJson.Kind.STRING ? values.fill(field).toLowerCase(Locale.ROOT) : "";
        return quoted.equals("true") || (!quoted.equals("false") && field.bool());
    }

    private static String required(GoJson field, TemplateValues values, String because) throws JsonException {
        if (field.string().isEmpty()) {
            throw field.error("is missing or empty" + because);
        }
        String text = values.fill(field);
        if (text.isEmpty()) {
            throw field.error("has a template that produces nothing; " + values);
        }
        return text;
    }
}
