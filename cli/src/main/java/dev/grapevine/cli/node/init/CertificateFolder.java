package dev.grapevine.cli.node.init;

import dev.grapevine.cli.client.TlsDirectory;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.crypto.generate.CertificateAuthority;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.generate.NodeSpec;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.crypto.msp.MspDirectory;
import dev.grapevine.proto.MspId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.msp.FabricNodeOUs;

/**
 * What an organisation has for a new peer: the peer's own {@code msp} and {@code tls}, or the organisation's folder with the keys of its
 * authorities. Layouts are those of cryptogen and of Fabric CA, as in Fabric's test networks. The folder is only read.
 */
record CertificateFolder(Path folder) {
    /** The parts of an MSP folder that say who belongs to the organisation. */
    private static final List<String> PUBLIC_PARTS = List.of(
            "cacerts", "intermediatecerts", "tlscacerts", "tlsintermediatecerts", "admincerts", "crls", "config.yaml");

    CertificateFolder {
        folder = folder.toAbsolutePath().normalize();
        if (!Files.isDirectory(folder.resolve("msp/cacerts"))) {
            throw new CommandFailure("there is no " + folder.resolve("msp/cacerts")
                    + "; --from must be a peer's directory, with msp and tls, or an organisation's, such as"
                    + " peerOrganizations/org1.example.com");
        }
    }

    private boolean isOfOrganisation() {
        return Files.isDirectory(folder.resolve("ca"));
    }

    /** In cryptogen's layout, the folder of a peer is two levels below that of its organisation. */
    private Path organisation() {
        return isOfOrganisation() ? folder : folder.resolve("../..").normalize();
    }

    /** The folder that has {@code peerOrganizations} and {@code ordererOrganizations}, in cryptogen's layout. */
    private Path network() {
        return organisation().resolve("../..").normalize();
    }

    /**
     * The identity and the TLS files of the peer.
     *
     * @param name of the peer, without its domain, if certificates are issued
     * @param host that an issued TLS certificate is for
     */
    PeerFolder credentials(String name, String host) {
        PeerFolder files = new PeerFolder();
        PUBLIC_PARTS.forEach(part -> files.copy(folder.resolve("msp").resolve(part), "msp/" + part));
        if (isOfOrganisation()) {
            issue(files, name + "." + folder.getFileName(), host);
        } else {
            copyOwn(files);
        }
        return files;
    }

    private void copyOwn(PeerFolder files) {
        files.copy(folder.resolve("msp/signcerts"), "msp/signcerts");
        files.copy(folder.resolve("msp/keystore"), "msp/keystore");
        TlsDirectory.ServerFiles tls = new TlsDirectory(folder.resolve("tls")).serverFiles();
        files.put(PeerFolder.TLS_CERTIFICATE, tls.chain());
        files.put(PeerFolder.TLS_KEY, tls.key());
        files.put(PeerFolder.TLS_ROOTS, tls.authorities());
    }

    private void issue(PeerFolder files, String commonName, String host) {
        NodeSpec peer = new NodeSpec(
                commonName, Stream.of(commonName, host, "localhost").distinct().toList());
        IssuedCertificate identity = authority("ca").issueIdentity(commonName, peerUnits());
        CertificateAuthority tlsAuthority = authority("tlsca");
        IssuedCertificate tls = tlsAuthority.issueTls(commonName, peer.alternativeNames());
        files.put("msp/signcerts/cert.pem", identity.pem());
        files.put("msp/keystore/priv_sk", identity.keyPem());
        files.put(PeerFolder.TLS_CERTIFICATE, tls.pem());
        files.put(PeerFolder.TLS_KEY, tls.keyPem());
        files.put(PeerFolder.TLS_ROOTS, tlsAuthority.own().pem());
    }

    private List<String> peerUnits() {
        FabricNodeOUs units = Input.accepted(
                        MspDirectory.read(folder.resolve("msp"), new MspId("any")),
                        "the MSP directory in " + folder + " cannot be used")
                .getFabricNodeOus();
        return units.getEnable() ? List.of(units.getPeerOuIdentifier().getOrganizationalUnitIdentifier()) : List.of();
    }

    /** cryptogen keeps the key beside the certificate; in test-network, Fabric CA keeps it in a folder of its own. */
    private CertificateAuthority authority(String name) {
        Path home = folder.resolve(name);
        Stream<Path> ofFabricCa = Listing.entries(network().resolve("fabric-ca"))
                .flatMap(server -> Listing.files(server.resolve("msp/keystore")));
        return CertificateAuthority.find(
                        Listing.pem(Stream.concat(Listing.files(home), ofFabricCa)),
                        Validity.startingNow(Instant.now()),
                        new SecureRandom())
                .orElseThrow(() -> new CommandFailure("there is no CA with its private key in " + home
                        + "; enroll the peer with your organisation's CA, and give the directory with its msp and"
                        + " tls in --from"));
    }

    /** The TLS authorities of all organisations whose folders lie beside this one's. In any other layout, those places are somebody else's. */
    Stream<Path> neighbouringTlsAuthorities() {
        if (!organisation().resolve("..").normalize().endsWith("peerOrganizations")) {
            return Stream.empty();
        }
        return Stream.of("peerOrganizations", "ordererOrganizations")
                .flatMap(kind -> Listing.entries(network().resolve(kind)))
                .flatMap(organisation -> Listing.files(organisation.resolve("msp/tlscacerts")));
    }

    /** The MSP folder of the organisation's administrator, if it is where cryptogen puts it. */
    Optional<Path> administrator() {
        return Listing.entries(organisation().resolve("users"))
                .filter(user -> user.getFileName().toString().startsWith("Admin@"))
                .map(user -> user.resolve("msp"))
                .findFirst();
    }

    /** The MSP ID that Fabric's samples would give the organisation: Org1MSP for org1.example.com. */
    MspId customaryMspId() {
        String domain = String.valueOf(organisation().getFileName());
        String name = domain.substring(0, 1).toUpperCase(Locale.ROOT) + domain.substring(1);
        return new MspId(name.replaceFirst("\\..*", "") + "MSP");
    }
}
