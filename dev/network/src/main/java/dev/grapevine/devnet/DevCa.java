package dev.grapevine.devnet;

import dev.grapevine.proto.api.PublicApi;
import java.nio.file.Path;

/**
 * The settings with which a client of Fabric CA connects to an organisation's CA. The default registrar is {@code admin} with the secret {@code adminpw}.
 *
 * @param url such as {@code https://localhost:7054}
 * @param name such as {@code ca-org1}
 * @param certificate the CA's certificate in PEM, which also verifies its TLS certificate
 */
@PublicApi
public record DevCa(String url, String name, Path certificate) {}
