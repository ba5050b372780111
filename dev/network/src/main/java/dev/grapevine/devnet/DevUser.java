package dev.grapevine.devnet;

import dev.grapevine.proto.api.PublicApi;
import java.nio.file.Path;

/**
 * The settings with which a client connects to a {@link DevNetwork} as one user. The files are in PEM.
 *
 * @param peerAddress the {@code host:port} of the organisation's peer
 * @param tlsCa the CA of that peer's TLS certificate
 */
@PublicApi
public record DevUser(String mspId, Path certificate, Path privateKey, String peerAddress, Path tlsCa) {}
