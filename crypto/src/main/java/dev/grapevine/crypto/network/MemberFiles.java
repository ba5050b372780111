package dev.grapevine.crypto.network;

import dev.grapevine.crypto.msp.MspVersion;
import dev.grapevine.crypto.msp.X509SigningIdentity;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Verdict;
import java.nio.file.Path;

/**
 * The files of a node or a user.
 *
 * @param directory has {@code msp} and {@code tls}, and is named after the member
 */
public record MemberFiles(MspId mspId, Path directory) {
    /** Returns the common name of the member's certificates. */
    public String name() {
        return directory.getFileName().toString();
    }

    public Path msp() {
        return directory.resolve("msp");
    }

    public Path certificate() {
        return msp().resolve("signcerts").resolve(name() + "-cert.pem");
    }

    public Path key() {
        return msp().resolve("keystore/priv_sk");
    }

    /** Returns the directory with a node's {@code server.crt} and {@code server.key}, or a user's {@code client.crt} and {@code client.key}. */
    public Path tls() {
        return directory.resolve("tls");
    }

    public Path tlsCa() {
        return tls().resolve("ca.crt");
    }

    /** Loads the identity from files that somebody may have changed. */
    public Verdict<X509SigningIdentity> readIdentity(SignatureProvider provider) {
        return X509SigningIdentity.ofDirectory(msp(), mspId, MspVersion.V3_0, provider);
    }

    /** Loads the identity from files that are known to be valid. */
    public X509SigningIdentity identity() {
        return readIdentity(SignatureProvider.fastest()).value();
    }
}
