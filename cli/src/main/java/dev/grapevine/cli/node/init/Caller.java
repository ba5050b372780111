package dev.grapevine.cli.node.init;

import com.google.protobuf.ByteString;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.TlsFiles;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.comm.grpc.tls.TlsCredentials;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.msp.MspVersion;
import dev.grapevine.crypto.msp.X509SigningIdentity;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.config.ConfigurationException;
import dev.grapevine.node.doctor.Contact;
import dev.grapevine.node.doctor.Doctor;
import dev.grapevine.node.doctor.Finding;
import dev.grapevine.node.doctor.HandshakeProbe;
import dev.grapevine.peer.config.CoreYaml;
import dev.grapevine.proto.MspId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;

/** Calls nodes with the certificates of the peer-to-be, which lie in a temporary folder until the caller is closed. */
final class Caller implements AutoCloseable {
    private final NodeResources resources = NodeResources.create(1, 1);
    private final Path folder;

    Caller(PeerFolder files) {
        try {
            folder = Files.createTempDirectory("grapevine-init");
        } catch (IOException e) {
            resources.close();
            throw new CommandFailure("cannot create a temporary directory", e);
        }
        // Waiting for silent nodes takes long enough for a Ctrl-C, which must not leave the keys behind.
        Runtime.getRuntime().addShutdownHook(new Thread(this::removeKeys, "remove-keys"));
        files.writeTo(folder);
    }

    /** @throws CommandFailure if the MSP folder cannot be used */
    X509SigningIdentity identity(MspId organisation) {
        return Input.accepted(
                X509SigningIdentity.ofDirectory(
                        folder.resolve(PeerFolder.MSP),
                        organisation,
                        MspVersion.V3_0,
                        SignatureProvider.bouncyCastle()),
                "the MSP directory in --from cannot be used");
    }

    /** Whether the authority of this peer has also certified the given identity, whatever MSP ID that names. */
    boolean isOfOwnOrganisation(SerializedIdentity other) {
        return Msp.ofDirectory(
                        folder.resolve(PeerFolder.MSP),
                        new MspId(other.getMspid()),
                        MspVersion.V3_0,
                        SignatureProvider.bouncyCastle())
                .then(msp -> msp.deserialize(other))
                .accepted()
                .filter(identity -> identity.validate().isEmpty())
                .isPresent();
    }

    /** Finds out who answers at an address, by gossip's handshake. */
    Contact probe(String address, SigningIdentity identity) {
        TlsCredentials tls =
                TlsCredentials.ofFiles(folder.resolve(PeerFolder.TLS_CERTIFICATE), folder.resolve(PeerFolder.TLS_KEY));
        return new HandshakeProbe(identity, Optional.of(tls), List.of(), resources.netty(), Clock.systemUTC())
                .call(address);
    }

    /**
     * @param authorities PEM certificates, one of which must vouch for the node
     * @param mutual whether the peer's TLS certificate is shown
     */
    Connection connect(String address, SigningIdentity identity, ByteString authorities, boolean mutual) {
        PeerFolder trusted = new PeerFolder();
        trusted.put("trusted.pem", authorities);
        trusted.writeTo(folder);
        return Connection.open(
                address,
                identity,
                new TlsFiles(
                        folder.resolve("trusted.pem"),
                        mutual ? folder.resolve(PeerFolder.TLS_CERTIFICATE) : null,
                        mutual ? folder.resolve(PeerFolder.TLS_KEY) : null));
    }

    /** What the doctor says of a peer that has these files and is yet to be started. */
    List<Finding> examine(PeerFolder files) {
        files.writeTo(folder);
        Path coreYaml = folder.resolve(PeerFolder.CORE_YAML);
        try {
            return Doctor.examineBeforeStart(CoreYaml.read(coreYaml, Map.of()).node(), resources, Clock.systemUTC());
        } catch (IOException e) {
            throw new CommandFailure("cannot read", coreYaml, e);
        } catch (ConfigurationException e) {
            throw new CommandFailure(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void close() {
        resources.close();
        removeKeys();
    }

    private synchronized void removeKeys() {
        try {
            PrivateFiles.deleteTree(folder);
        } catch (IOException e) {
            throw new CommandFailure("cannot remove the copy of the peer's keys in", folder, e);
        }
    }
}
