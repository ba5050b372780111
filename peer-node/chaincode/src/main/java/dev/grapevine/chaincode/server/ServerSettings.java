package dev.grapevine.chaincode.server;

import dev.grapevine.base.settings.ChaincodeKeys;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import java.io.IOException;
import java.util.Set;

/**
 * The addresses of the server at which launched chaincode registers. An invalid address is reported when the server is
 * first needed, so it does not stop a peer that launches nothing.
 *
 * @param peerHost the host of {@code peer.address}
 * @param listenAddress {@code peer.chaincodeListenAddress}, or empty for the default; port 0 takes a free port
 * @param address {@code peer.chaincodeAddress}, or empty for the default
 * @param devMode whether chaincode that the peer has not launched may register ({@code chaincode.mode})
 */
@PublicApi
public record ServerSettings(String peerHost, String listenAddress, String address, boolean devMode) {
    @Internal
    public static final String DEV_MODE_NEEDS_PLAIN_TEXT =
            "dev mode needs peer.tls.enabled: false, because with TLS only a"
                    + " chaincode that the peer has launched gets a certificate to register with";

    static final String LISTEN_KEY = ChaincodeKeys.LISTEN_ADDRESS.name();

    private static final String ADDRESS_KEY = ChaincodeKeys.ADDRESS.name();
    private static final int PORT = 7052;
    private static final Set<String> UNSPECIFIED = Set.of("", "0.0.0.0", "::");

    Endpoint listenAt() throws IOException {
        return listenAddress.isEmpty() ? new Endpoint(peerHost, PORT) : parse(LISTEN_KEY, listenAddress);
    }

    /** The address for chaincodes. Its port is 0 if it is the port that the server gets. */
    Endpoint advertised() throws IOException {
        Endpoint chosen = address.isEmpty() ? listenAt() : parse(ADDRESS_KEY, address);
        if (address.isEmpty() && UNSPECIFIED.contains(chosen.host())) {
            chosen = new Endpoint(peerHost, chosen.port());
        }
        if (UNSPECIFIED.contains(chosen.host()) && !devMode) {
            throw new IOException("invalid endpoint for chaincode to connect: " + chosen + " names no host; set "
                    + ADDRESS_KEY + " to the address at which chaincode reaches this peer");
        }
        return chosen;
    }

    private static Endpoint parse(String key, String text) throws IOException {
        return Endpoint.parseListening(text)
                .accepted()
                .orElseThrow(() -> new IOException(key + " is '" + text + "', not host:port"));
    }
}
