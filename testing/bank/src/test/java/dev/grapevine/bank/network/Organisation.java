package dev.grapevine.bank.network;

import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.TlsFiles;
import dev.grapevine.crypto.SigningIdentity;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.generate.MemberMaterial;
import dev.grapevine.crypto.generate.OrganisationMaterial;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.crypto.msp.NodeRole;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.node.TestOrganisation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** An organisation of peers, whose CA issues certificates during the run. */
public final class Organisation {
    private final TestOrganisation generated;
    private final OrganisationMaterial material;

    Organisation(String name, Path base) throws IOException {
        this.generated = TestOrganisation.peers(name, 1, base);
        this.material = generated.material();
    }

    TestOrganisation generated() {
        return generated;
    }

    public String mspId() {
        return generated.mspId().name();
    }

    /** Issues an enrolment certificate that expires at the given time, which is rounded down to a second. */
    public synchronized IssuedCertificate issue(String name, NodeRole role, Instant expiry) {
        Instant start = material.authority().own().certificate().getNotBefore().toInstant();
        return material.authority().withValidity(new Validity(start, expiry)).issueIdentity(name, role);
    }

    /** The expiry of a certificate that outlasts any run. */
    public Instant distantExpiry() {
        return material.authority().own().certificate().getNotAfter().toInstant();
    }

    synchronized MemberMaterial issuePeer(String name) {
        return material.issue(name, NodeRole.PEER, List.of(Network.HOST));
    }

    /** Writes or replaces the MSP and TLS files of a peer, and returns their directory. */
    Path write(MemberMaterial peer, Path base) throws IOException {
        new OrganisationMaterial(
                        material.spec(), material.authority(), material.tlsAuthority(), List.of(peer), List.of())
                .writeInto(base);
        return base.resolve("peers").resolve(peer.name());
    }

    public SigningIdentity identity(IssuedCertificate certificate) {
        return certificate
                .signingIdentity(generated.msp(), SignatureProvider.fastest())
                .value();
    }

    SigningIdentity admin() {
        return generated.identity(material.admin());
    }

    Path adminDirectory() {
        return generated.folder().resolve("users").resolve(material.admin().name());
    }

    /** Connects to one of this organisation's peers. */
    Connection connect(String address, SigningIdentity caller) {
        return Connection.open(address, caller, new TlsFiles(adminDirectory().resolve("tls/ca.crt"), null, null));
    }
}
