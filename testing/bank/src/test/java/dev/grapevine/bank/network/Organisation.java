package dev.grapevine.bank.network;

import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.TlsFiles;
import dev.grapevine.comm.grpc.ClientChannels;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.generate.MemberMaterial;
import dev.grapevine.crypto.generate.OrganisationMaterial;
import dev.grapevine.crypto.generate.Revocation;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.msp.MspVersion;
import dev.grapevine.crypto.msp.NodeRole;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.crypto.pem.TlsPath;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.proto.Endpoint;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** An organisation of peers, whose CA issues certificates during the run. */
public final class Organisation {
    private final MemberFiles admin;
    private final Msp msp;
    private final Path directory;
    private final OrganisationMaterial material;

    /** @param number the organisation's number in the description, whose keys have been generated */
    Organisation(NetworkDescription network, int number) throws IOException {
        this.admin = network.user(number, "Admin");
        this.msp = Msp.ofDirectory(admin.msp(), admin.mspId(), MspVersion.V1_4_3, SignatureProvider.fastest())
                .value();
        this.directory = network.organisation(number).directory();
        this.material = network.organisation(number).readAuthorities();
    }

    public String mspId() {
        return admin.mspId().name();
    }

    /** Issues an enrolment certificate that expires at the given time, which is rounded down to a second. */
    public synchronized IssuedCertificate issue(String name, NodeRole role, Instant expiry) {
        Instant start = material.authority().own().certificate().getNotBefore().toInstant();
        return material.authority().withValidity(new Validity(start, expiry)).issueIdentity(name, role);
    }

    /** Replaces the revocation list that the next channel configuration takes from the organisation's MSP. */
    synchronized void revokeOnly(IssuedCertificate revoked) throws IOException {
        Files.write(
                Files.createDirectories(directory.resolve("msp/crls")).resolve("crl.pem"),
                Revocation.list(material.authority(), List.of(revoked)).toByteArray());
    }

    /** The expiry of a certificate that outlasts any run. */
    public Instant distantExpiry() {
        return material.authority().own().certificate().getNotAfter().toInstant();
    }

    synchronized MemberMaterial issuePeer(String name) {
        return material.issue(name, NodeRole.PEER, List.of(Network.HOST));
    }

    /** Writes or replaces the MSP and TLS files of a peer. */
    MemberFiles write(MemberMaterial peer, Path base) throws IOException {
        new OrganisationMaterial(
                        material.spec(), material.authority(), material.tlsAuthority(), List.of(peer), List.of())
                .writeInto(base);
        return new MemberFiles(admin.mspId(), base.resolve("peers").resolve(peer.name()));
    }

    public SigningIdentity identity(IssuedCertificate certificate) {
        return certificate.signingIdentity(msp, SignatureProvider.fastest()).value();
    }

    SigningIdentity admin() {
        return admin.identity();
    }

    Path adminDirectory() {
        return admin.directory();
    }

    /** Connects to one of this organisation's peers. */
    Connection connect(String address, SigningIdentity caller) {
        return Connection.open(address, caller, new TlsFiles(admin.tlsCa(), null, null));
    }

    NettyChannelBuilder channelTo(String address) {
        return ClientChannels.to(
                Endpoint.parse(address).value(),
                ClientChannels.tls(
                        Optional.empty(),
                        new TlsPath(admin.tlsCa()).authorities().certificates()));
    }
}
