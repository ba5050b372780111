package dev.grapevine.node;

import com.google.protobuf.ByteString;
import dev.grapevine.comm.grpc.Libraries;
import dev.grapevine.comm.grpc.TlsCredentials;
import dev.grapevine.comm.grpc.TlsTrust;
import dev.grapevine.crypto.msp.KeySource;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.msp.MspVersion;
import dev.grapevine.crypto.msp.X509SigningIdentity;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.crypto.pkcs11.Pkcs11Settings;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.node.config.NodeConfiguration;
import dev.grapevine.node.config.TlsConfiguration;
import dev.grapevine.node.health.OwnCertificate;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Verdict;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A node's identity, and its place.
 *
 * @param msp the MSP of its organisation
 * @param identity who it is
 * @param tls how its connections are secured; empty for a network that nobody else can reach
 * @param listenAddress {@code host:port} to bind; port 0 takes a free one
 * @param storage the folder of what it remembers over a restart
 */
public record NodeOptions(
        Msp msp,
        X509SigningIdentity identity,
        SignatureProvider provider,
        Optional<Tls> tls,
        String listenAddress,
        Path storage) {

    /**
     * How connections are secured.
     *
     * @param server what this node presents to those who dial it
     * @param client what it presents when it dials
     * @param roots PEM certificates to trust beyond those of the channels, for either direction
     * @param clientRoots PEM certificates of further authorities of those who dial it
     * @param anywhere whether the certificates of those it dials may name any host
     */
    public record Tls(
            TlsCredentials server,
            TlsCredentials client,
            boolean clientAuthRequired,
            List<ByteString> roots,
            List<ByteString> clientRoots,
            boolean anywhere) {
        public Tls {
            roots = List.copyOf(roots);
            clientRoots = List.copyOf(clientRoots);
        }

        /** The authorities to trust once channels have named these. */
        public TlsTrust trust(List<ByteString> ofChannels) {
            List<ByteString> servers = new ArrayList<>(roots);
            servers.addAll(ofChannels);
            List<ByteString> clients = new ArrayList<>(servers);
            clients.addAll(clientRoots);
            return new TlsTrust(
                    TlsTrust.ofPem(servers).servers(), TlsTrust.ofPem(clients).clients(), anywhere);
        }
    }

    /**
     * A node as its configuration describes it.
     *
     * @throws IllegalArgumentException if its identity is not a peer's, or that or a TLS file cannot be used, saying why
     * @throws UncheckedIOException if a file cannot be read
     */
    public static NodeOptions of(NodeConfiguration configuration) {
        NodeOptions node = of(
                configuration.mspConfigPath(),
                configuration.localMspId(),
                configuration.keys(),
                configuration.tls().map(NodeOptions::load),
                configuration.listenAddress(),
                configuration.fileSystemPath());
        if (node.identity().identity().isKnownAsNoPeer()) {
            throw new IllegalArgumentException("peer.mspConfigPath is " + configuration.mspConfigPath()
                    + ", whose certificate is not a peer's; set it to the peer's own MSP directory. If this"
                    + " shell is set up for an administrator's commands, use another shell, or unset"
                    + " CORE_PEER_MSPCONFIGPATH, CORE_PEER_LOCALMSPID and its other CORE_ variables first");
        }
        return node;
    }

    /**
     * A node for a program that embeds it.
     *
     * @param mspDirectory its MSP directory, with signcerts and keystore
     * @param endpoint {@code host:port} at which its own organisation reaches it, and where it listens
     * @throws IllegalArgumentException if the MSP directory cannot be used, or the endpoint has port 0, saying why
     */
    public static NodeOptions embedded(Path mspDirectory, MspId mspId, String endpoint, Path storage) {
        return embedded(mspDirectory, mspId, endpoint, storage, KeySource.MSP_DIRECTORY);
    }

    /**
     * The same with a key that is elsewhere, such as in the HSM that {@link Pkcs11Settings} describe.
     *
     * @throws IllegalArgumentException also if the key cannot sign, saying why
     */
    public static NodeOptions embedded(Path mspDirectory, MspId mspId, String endpoint, Path storage, KeySource keys) {
        if (endpoint.endsWith(":0")) {
            throw new IllegalArgumentException("the endpoint " + endpoint
                    + " has port 0, but a peer advertises its port before it listens; choose a fixed port,"
                    + " such as 7051");
        }
        return of(mspDirectory, mspId, keys, Optional.empty(), endpoint, storage);
    }

    private static NodeOptions of(
            Path mspDirectory, MspId mspId, KeySource keys, Optional<Tls> tls, String listenAddress, Path storage) {
        Libraries.checkProtobuf();
        return Libraries.withBouncyCastle(() -> {
            SignatureProvider provider = SignatureProvider.fastest();
            Msp msp = accepted(Msp.ofDirectory(mspDirectory, mspId, MspVersion.V3_0, provider), mspDirectory);
            X509SigningIdentity identity =
                    accepted(X509SigningIdentity.ofDirectory(mspDirectory, msp, provider, keys), mspDirectory);
            return new NodeOptions(msp, identity, provider, tls, listenAddress, storage);
        });
    }

    /** The same with TLS from a Fabric TLS folder: {@code server.crt}, {@code server.key} and {@code ca.crt}. */
    public NodeOptions withTls(Path tlsDirectory) {
        return withTls(tlsDirectory, false);
    }

    /**
     * The same.
     *
     * @param anywhere whether the certificates of those it dials may name any host: for networks whose authority vouches for nobody else
     */
    public NodeOptions withTls(Path tlsDirectory, boolean anywhere) {
        TlsCredentials own =
                TlsCredentials.ofFiles(tlsDirectory.resolve("server.crt"), tlsDirectory.resolve("server.key"));
        Tls secured =
                new Tls(own, own, true, List.of(authorities(tlsDirectory.resolve("ca.crt"))), List.of(), anywhere);
        return new NodeOptions(msp, identity, provider, Optional.of(secured), listenAddress, storage);
    }

    /** The same, listening at another address than the one at which others reach it. */
    public NodeOptions listeningAt(String address) {
        return new NodeOptions(msp, identity, provider, tls, address, storage);
    }

    /** The certificates that this node shows to others. */
    public List<OwnCertificate> certificates() {
        List<OwnCertificate> all = new ArrayList<>();
        all.add(new OwnCertificate("enrollment", identity.identity().notAfter()));
        tls.ifPresent(secured -> {
            all.add(OwnCertificate.ofChain("server-tls", secured.server().chain()));
            if (!secured.client().equals(secured.server())) {
                all.add(OwnCertificate.ofChain("client-tls", secured.client().chain()));
            }
        });
        return all;
    }

    private static Tls load(TlsConfiguration files) {
        return new Tls(
                TlsCredentials.ofFiles(files.certificate(), files.key()),
                TlsCredentials.ofFiles(files.clientCertificate(), files.clientKey()),
                files.clientAuthRequired(),
                files.rootCertificate().map(NodeOptions::authorities).stream().toList(),
                files.clientRootCas().stream().map(NodeOptions::authorities).toList(),
                false);
    }

    private static ByteString authorities(Path file) {
        PemText text = PemText.read(file);
        text.certificates();
        return text.text();
    }

    private static <T> T accepted(Verdict<T> verdict, Path folder) {
        if (!verdict.isAccepted()) {
            throw new IllegalArgumentException("the MSP directory " + folder + " cannot be used: "
                    + verdict.rejection().detail());
        }
        return verdict.value();
    }
}
