package dev.grapevine.comm.grpc.host;

import dev.grapevine.proto.Endpoint;
import io.grpc.Attributes;
import io.grpc.EquivalentAddressGroup;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.handler.proxy.ProxyConnectException;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Words the failures on the way through a proxy. They lose their original cause, so that a proxy's closed port or unknown name is never taken for the
 * target's, and so that no text from the proxy is repeated.
 */
public final class ProxyFaults {
    /** Marks the addresses that lead through a proxy. */
    static final Attributes.Key<Tunnel> TUNNEL = Attributes.Key.create("tunnel");

    static final String NO_ADDRESS = "HTTPS_PROXY has no valid proxy address, so connections that need the proxy fail";

    /** Netty gives the code only in its message. */
    private static final Pattern STATUS = Pattern.compile(", status: (\\d{3})");

    record Tunnel(Endpoint proxy, Endpoint target) {}

    private ProxyFaults() {}

    /** Whether a dial has failed before the proxy had connected it to the target. The description is then a whole sentence. */
    public static boolean isAtProxy(Status failure) {
        return failure.getCause() instanceof AtProxy;
    }

    static Status of(String description) {
        return Status.UNAVAILABLE.withDescription(description).withCause(new AtProxy());
    }

    static String name(Endpoint proxy) {
        return "the proxy " + proxy + " of HTTPS_PROXY";
    }

    /** Returns a failure of the target itself unchanged. */
    static Status explain(Status failure, EquivalentAddressGroup address) {
        Tunnel tunnel = address.getAttributes().get(TUNNEL);
        if (tunnel == null) {
            return failure;
        }
        String name = name(tunnel.proxy());
        if (failure.getCause() instanceof ProxyConnectException refusal) {
            Matcher status = STATUS.matcher(String.valueOf(refusal.getMessage()));
            return of(name + response(status.find() ? status.group(1) : "", tunnel.target()));
        }
        if (DialFaults.isRefused(failure)) {
            return of("nobody listens at " + name);
        }
        return DialFaults.isUnreachable(failure.getCause()) ? of(name + " cannot be reached") : failure;
    }

    private static String response(String code, Endpoint target) {
        return switch (code) {
            // Netty makes up the code 999 for bytes that are not HTTP.
            case "", "999" -> " has sent no HTTP response to the request for " + target;
            case "407" -> " demands a valid user name and password (status 407)";
            case "403" ->
                " forbids connections to " + target + " (status 403); allow them there, or add the host to NO_PROXY";
            default -> " has not connected to " + target + " (status " + code + ")";
        };
    }

    private static final class AtProxy extends IOException {
        private static final long serialVersionUID = 1;
    }
}
