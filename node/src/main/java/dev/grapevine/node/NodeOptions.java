package dev.grapevine.node;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.IdentityKeys;
import dev.grapevine.base.settings.Key;
import dev.grapevine.base.settings.PeerKeys;
import dev.grapevine.base.settings.TlsKeys;
import dev.grapevine.comm.grpc.tls.TlsCredentials;
import dev.grapevine.comm.grpc.tls.TlsTrust;
import dev.grapevine.crypto.msp.KeySource;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.msp.MspVersion;
import dev.grapevine.crypto.msp.X509SigningIdentity;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.crypto.pem.TlsLayout;
import dev.grapevine.crypto.pem.TlsPath;
import dev.grapevine.crypto.pkcs11.Pkcs11Settings;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.node.config.BccspReader;
import dev.grapevine.node.config.KeyChanges;
import dev.grapevine.node.config.NodeConfiguration;
import dev.grapevine.node.config.Settings;
import dev.grapevine.node.config.TlsConfiguration;
import dev.grapevine.node.health.OwnCertificate;
import dev.grapevine.node.health.WatchedCertificate;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Verdict;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The identity, TLS credentials, listen address and data directory of a {@link GossipMember}.
 *
 * @param listenAddress the {@code host:port} to bind; port 0 takes a free port
 * @param storage the directory for data that survives a restart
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

        /** Describes each of this node's certificates that clients in Java and Node.js refuse. */
        public List<String> keyUsageFaults() {
            return Stream.of(server, client)
                    .flatMap(own -> own.keyUsageFault().stream())
                    .distinct()
                    .toList();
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
        return requirePeer(node, configuration.mspConfigPath());
    }

    /**
     * Loads the files that an application's keys name.
     *
     * @throws IllegalArgumentException if the reading has an error, or a file cannot be used
     */
    public static NodeOptions of(Settings keys) {
        Path mspDirectory = NodeConfiguration.mspDirectory(keys);
        MspId mspId = NodeConfiguration.mspId(keys);
        KeySource source = BccspReader.read(keys);
        Optional<TlsConfiguration> tls = TlsConfiguration.ofPeer(keys);
        String address = NodeConfiguration.listenAddress(keys);
        Path storage = keys.get(PeerKeys.FILE_SYSTEM_PATH);
        KeyChanges.requireValid(keys);
        return requirePeer(of(mspDirectory, mspId, source, tls.map(NodeOptions::load), address, storage), mspDirectory);
    }

    private static NodeOptions requirePeer(NodeOptions node, Path mspDirectory) {
        if (node.identity().identity().isKnownAsNoPeer()) {
            throw new IllegalArgumentException("peer.mspConfigPath is " + mspDirectory
                    + ", whose certificate is not a peer's; set it to the peer's own MSP directory. If this"
                    + " shell is set up for an administrator's commands, use another shell, or unset"
                    + " CORE_PEER_MSPCONFIGPATH, CORE_PEER_LOCALMSPID and its other CORE_ variables first");
        }
        return node;
    }

    /**
     * Loads a member's identity. TLS is off until {@link #withTls(Path)} is called.
     *
     * @param mspDirectory the MSP directory, with {@code signcerts} and {@code keystore}
     * @param endpoint the {@code host:port} at which the member listens and at which its organisation reaches it
     * @throws IllegalArgumentException if the MSP directory cannot be used, or the endpoint has port 0
     */
    public static NodeOptions embedded(Path mspDirectory, MspId mspId, String endpoint, Path storage) {
        return embedded(mspDirectory, mspId, endpoint, storage, KeySource.MSP_DIRECTORY);
    }

    /**
     * Loads an identity whose signing key is outside the MSP directory, such as in the HSM that {@link Pkcs11Settings}
     * describe.
     *
     * @throws IllegalArgumentException if the MSP directory or the key cannot be used, or the endpoint has port 0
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

    /** Enables mutual TLS with {@code server.crt}, {@code server.key} and {@code ca.crt} from a directory, or with what Fabric CA has enrolled there. */
    public NodeOptions withTls(Path tlsDirectory) {
        return withTls(tlsDirectory, false);
    }

    /**
     * Enables mutual TLS as {@link #withTls(Path)} does.
     *
     * @param anywhere whether the certificates of dialled members may name any host, which is safe only if the CA
     *     issues certificates to members alone
     */
    public NodeOptions withTls(Path tlsDirectory, boolean anywhere) {
        TlsLayout layout = new TlsLayout(tlsDirectory);
        TlsCredentials own = TlsCredentials.ofFiles(layout.serverCertificate(), layout.serverKey());
        Tls secured = new Tls(own, own, true, List.of(authorities(layout.serverRoots())), List.of(), anywhere);
        return new NodeOptions(msp, identity, provider, Optional.of(secured), listenAddress, storage);
    }

    /** Returns a copy that listens at another address than the advertised one. */
    public NodeOptions listeningAt(String address) {
        return new NodeOptions(msp, identity, provider, tls, address, storage);
    }

    /**
     * Takes the address and the directory from a reading, and loads the identity or the TLS files again if one of their
     * keys is among the changed ones.
     *
     * @throws IllegalArgumentException if the reading has an error, or a file cannot be used
     */
    public NodeOptions with(Settings settings, Collection<Key<?>> changed, KeySource keys) {
        String address = NodeConfiguration.listenAddress(settings);
        Path data = settings.get(PeerKeys.FILE_SYSTEM_PATH);
        Optional<Tls> secured = tls;
        // The other keys may be set before TLS is chosen.
        if (tls.isPresent()
                ? !Collections.disjoint(changed, TlsKeys.SECTION.keys())
                : changed.contains(TlsKeys.ENABLED)) {
            Optional<TlsConfiguration> files = TlsConfiguration.ofPeer(settings);
            KeyChanges.requireValid(settings);
            secured = files.map(NodeOptions::load);
        }
        if (Collections.disjoint(changed, IdentityKeys.SECTION.keys())) {
            return new NodeOptions(msp, identity, provider, secured, address, data);
        }
        Path mspDirectory = NodeConfiguration.mspDirectory(settings);
        MspId mspId = NodeConfiguration.mspId(settings);
        KeyChanges.requireValid(settings);
        return requirePeer(of(mspDirectory, mspId, keys, secured, address, data), mspDirectory);
    }

    /** Returns the certificates that this node presents. */
    public List<OwnCertificate> certificates() {
        return chains().stream().map(WatchedCertificate::expiry).toList();
    }

    /** Returns the same certificates with their CAs. */
    public List<WatchedCertificate> chains() {
        List<WatchedCertificate> all = new ArrayList<>();
        all.add(WatchedCertificate.ofEnrollment(msp, identity.identity()));
        tls.ifPresent(secured -> {
            List<X509Certificate> cas = secured.trust(msp.tlsAuthorityPems()).clients();
            all.add(WatchedCertificate.ofTls("server-tls", secured.server().chain(), cas));
            if (!secured.client().equals(secured.server())) {
                all.add(WatchedCertificate.ofTls("client-tls", secured.client().chain(), cas));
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
        PemText text = new TlsPath(file).authorities();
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
