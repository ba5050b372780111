package dev.grapevine.node.server;

import dev.grapevine.base.Printable;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.SocketException;

/** Says why a program cannot listen at an address. gRPC tells only that, and the platform the rest in the language of the machine. */
public final class ListenFailure {
    private static final int PATIENCE_MILLIS = 1000;

    private ListenFailure() {}

    /**
     * The failure, with its reason and what to change.
     *
     * @param setting has the address, such as a key or an option
     */
    public static IOException of(InetSocketAddress address, String setting, Throwable cause) {
        return new IOException(reason(address, setting, cause), cause);
    }

    private static String reason(InetSocketAddress address, String setting, Throwable cause) {
        String host = address.getHostString();
        if (address.isUnresolved()) {
            return "unknown host " + host + " in the listen address; correct " + setting;
        }
        if (!isOfThisMachine(address.getAddress())) {
            return host + " is not an address of this machine; correct " + setting;
        }
        Endpoint wanted = new Endpoint(host, address.getPort());
        return isTaken(address)
                ? "another process is already listening at " + wanted + "; stop it, or choose another port in "
                        + setting
                : "cannot listen at " + wanted + " (" + setting + "): " + Printable.reason(innermost(cause));
    }

    private static boolean isOfThisMachine(InetAddress address) {
        try {
            return address.isAnyLocalAddress()
                    || address.isLoopbackAddress()
                    || NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException unknown) {
            return true;
        }
    }

    private static boolean isTaken(InetSocketAddress address) {
        InetAddress here =
                address.getAddress().isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : address.getAddress();
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(here, address.getPort()), PATIENCE_MILLIS);
            return true;
        } catch (IOException nobodyAnswers) {
            return false;
        }
    }

    private static Throwable innermost(Throwable failure) {
        Throwable cause = failure.getCause();
        return cause == null ? failure : innermost(cause);
    }
}
