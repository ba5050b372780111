package dev.grapevine.cli.client;

import dev.grapevine.base.Printable;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.cluster.Cluster;
import dev.grapevine.crypto.msp.FolderIdentity;
import dev.grapevine.crypto.msp.KeySource;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.msp.MspVersion;
import dev.grapevine.crypto.msp.X509SigningIdentity;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The caller's identity, and the servers it trusts. Each option falls back to the variable that Fabric's own tools read. */
public final class CallerOptions {
    @Option(
            names = "--identity",
            paramLabel = "DIR",
            defaultValue = "${env:GRAPEVINE_IDENTITY}",
            description =
                    "A directory with the caller's msp and tls, from cryptogen or Fabric CA (GRAPEVINE_IDENTITY)."
                            + " The --tls options name any TLS files that it lacks. With this option, --msp-id defaults to 'cluster'.")
    private @Nullable Path folder;

    @Option(
            names = "--msp-dir",
            paramLabel = "DIR",
            defaultValue = "${env:CORE_PEER_MSPCONFIGPATH}",
            description = "MSP directory of the caller (CORE_PEER_MSPCONFIGPATH).")
    private @Nullable Path mspDirectory;

    @Option(
            names = "--msp-id",
            paramLabel = "ID",
            defaultValue = "${env:CORE_PEER_LOCALMSPID}",
            description = "MSP ID of the caller (CORE_PEER_LOCALMSPID).")
    private @Nullable String mspId;

    @Option(
            names = "--tls-ca",
            paramLabel = "FILE",
            defaultValue = "${env:CORE_PEER_TLS_ROOTCERT_FILE}",
            description = "TLS root certificates to trust; without it the call is not encrypted"
                    + " (CORE_PEER_TLS_ROOTCERT_FILE).")
    private @Nullable Path tlsRoots;

    @Option(
            names = "--tls-cert",
            paramLabel = "FILE",
            defaultValue = "${env:CORE_PEER_TLS_CLIENTCERT_FILE}",
            description = "The caller's TLS certificate (CORE_PEER_TLS_CLIENTCERT_FILE).")
    private @Nullable Path clientCertificate;

    @Option(
            names = "--tls-key",
            paramLabel = "FILE",
            defaultValue = "${env:CORE_PEER_TLS_CLIENTKEY_FILE}",
            description = "The caller's TLS private key (CORE_PEER_TLS_CLIENTKEY_FILE).")
    private @Nullable Path clientKey;

    public Connection open(String address) {
        return open(address, "");
    }

    Connection open(String address, String serverName) {
        if (folder != null && isGiven(folder)) {
            return Connection.open(address, serverName, identity(), tlsOf(new TlsDirectory(folder.resolve("tls"))));
        }
        TlsFiles tls = tlsOfOptions(tlsRoots);
        return Connection.open(address, serverName, identity(), tls);
    }

    /** The separate options supply what the directory lacks. The call is always encrypted. */
    private TlsFiles tlsOf(TlsDirectory tls) {
        Path roots = tls.roots()
                .or(() -> Optional.ofNullable(tlsRoots).filter(CallerOptions::isGiven))
                .or(() -> new TlsDirectory(directory()).roots())
                .orElseThrow(() -> new CommandFailure(tls.path()
                        + " has no TLS CA in ca.crt or tlscacerts; give --tls-ca (or CORE_PEER_TLS_ROOTCERT_FILE)"));
        return tls.certificate("client")
                .map(certificate -> new TlsFiles(roots, certificate, tls.key(certificate)))
                .orElseGet(() -> tlsOfOptions(roots));
    }

    private TlsFiles tlsOfOptions(@Nullable Path roots) {
        if (isGiven(roots) && isGiven(clientCertificate) != isGiven(clientKey)) {
            throw new WrongUsage("a TLS client certificate needs its key; give both --tls-cert and --tls-key (or"
                    + " CORE_PEER_TLS_CLIENTCERT_FILE and CORE_PEER_TLS_CLIENTKEY_FILE)");
        }
        return new TlsFiles(roots, clientCertificate, clientKey);
    }

    /** The MSP ID that was given, if any. */
    public Optional<MspId> mspId() {
        return Optional.ofNullable(mspId).filter(id -> !id.isEmpty()).map(MspId::new);
    }

    /** The identity that signs, as it is in its folder. */
    public SigningIdentity identity() {
        Path directory = directory();
        return FolderIdentity.of(directory, new MspId(label()))
                .<SigningIdentity>map(identity -> identity)
                .orElseGet(this::checked);
    }

    /**
     * The caller's identity, checked as a node checks it, to explain a call that has failed.
     *
     * @throws CommandFailure if the identity is not valid, saying why
     */
    SigningIdentity checked() {
        return load(label(), directory(), SignatureProvider.bouncyCastle());
    }

    private Path directory() {
        if (folder != null && isGiven(folder)) {
            return present(folder.resolve("msp"), "--identity (or GRAPEVINE_IDENTITY)");
        }
        if (mspDirectory == null || !isGiven(mspDirectory)) {
            throw new WrongUsage("the caller's identity is missing; give --msp-dir (or CORE_PEER_MSPCONFIGPATH)");
        }
        return present(mspDirectory, "--msp-dir (or CORE_PEER_MSPCONFIGPATH)");
    }

    private static Path present(Path directory, String option) {
        try {
            if (!FileLookup.isDirectory(directory)) {
                throw new CommandFailure("there is no directory " + directory.toAbsolutePath() + "; check " + option);
            }
            return directory;
        } catch (IOException e) {
            throw new CommandFailure(Printable.reason(e));
        }
    }

    private String label() {
        if (mspId != null && !mspId.isEmpty()) {
            return mspId;
        }
        if (folder != null && isGiven(folder)) {
            return Cluster.LABEL;
        }
        throw new WrongUsage("the caller's MSP ID is missing; give --msp-id (or CORE_PEER_LOCALMSPID)");
    }

    private static boolean isGiven(@Nullable Path path) {
        return path != null && !path.toString().isEmpty();
    }

    /**
     * An identity from an MSP directory. If its key is not there, {@code peer.BCCSP} says where it is.
     *
     * @throws CommandFailure if the identity cannot be used
     */
    public static X509SigningIdentity load(String mspId, Path mspDirectory, SignatureProvider provider) {
        String failure = "the MSP directory " + mspDirectory + " cannot be used";
        Msp msp = Input.accepted(Msp.ofDirectory(mspDirectory, new MspId(mspId), MspVersion.V3_0, provider), failure);
        Verdict<X509SigningIdentity> inFiles = X509SigningIdentity.ofDirectory(mspDirectory, msp, provider);
        if (inFiles.isAccepted() || !inFiles.rejection().reason().equals("no-private-key")) {
            return Input.accepted(inFiles, failure);
        }
        KeySource keys = CallerKeys.of(System.getenv());
        if (keys.equals(KeySource.MSP_DIRECTORY)) {
            throw new CommandFailure(
                    failure + ": " + inFiles.rejection().detail()
                            + ". For a key in an HSM, set peer.BCCSP in the core.yaml of FABRIC_CFG_PATH, or by CORE_PEER_BCCSP_ variables");
        }
        try {
            return Input.accepted(X509SigningIdentity.ofDirectory(mspDirectory, msp, provider, keys), failure);
        } catch (IllegalArgumentException e) {
            throw new CommandFailure("the caller's key cannot be used: " + e.getMessage());
        }
    }
}
