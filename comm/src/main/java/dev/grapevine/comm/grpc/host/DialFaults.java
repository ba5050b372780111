package dev.grapevine.comm.grpc.host;

import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.channel.ConnectTimeoutException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Classifies a failed dial without the text of the system's error, which depends on the host's language. */
public final class DialFaults {
    /** Netty's transport for Linux throws one type for most errors, and adds their number. ECONNREFUSED is 111. */
    private static final Pattern OTHER_ERRNO = Pattern.compile("error\\(-(?!111\\))\\d+\\)");

    private DialFaults() {}

    /** Whether the host has responded that nobody listens at the port. A host that is down, cut off or overloaded does not respond. */
    public static boolean isRefused(Status failure) {
        for (Throwable cause = failure.getCause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof ConnectException) {
                return !(cause instanceof ConnectTimeoutException)
                        && !OTHER_ERRNO
                                .matcher(String.valueOf(cause.getMessage()))
                                .find();
            }
        }
        return false;
    }

    /** Whether no TCP connection was made. Netty wraps a SocketException in another one, which adds the address, only while it connects. */
    public static boolean isUnreachable(@Nullable Throwable cause) {
        return cause instanceof ConnectException
                || cause instanceof NoRouteToHostException
                || (cause instanceof SocketException && cause.getCause() instanceof SocketException)
                || cause instanceof UnsupportedAddressTypeException;
    }
}
