package dev.grapevine.node;

import dev.grapevine.comm.grpc.tls.TlsCredentials;
import dev.grapevine.comm.grpc.tls.TlsTrust;
import dev.grapevine.crypto.generate.ChannelProfile;
import dev.grapevine.crypto.generate.MemberMaterial;
import dev.grapevine.crypto.generate.OrganisationMaterial;
import dev.grapevine.crypto.generate.OrganisationSpec;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.msp.MspVersion;
import dev.grapevine.crypto.msp.X509SigningIdentity;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.MspId;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Stream;

/** An organisation with freshly made certificates, and their files. */
public record TestOrganisation(OrganisationMaterial material, Path folder) {
    private static final SignatureProvider PROVIDER = SignatureProvider.fastest();

    public static TestOrganisation peers(String name, int count, Path base) throws IOException {
        String domain = name.toLowerCase(Locale.ROOT) + ".example";
        return of(OrganisationSpec.peers(name, domain, count), base);
    }

    public static TestOrganisation orderers(Path base) throws IOException {
        return of(OrganisationSpec.orderers("Orderer", "orderer.example", 1), base);
    }

    /** The same organisation with other keys. Calling {@link #peers} again would give the same keys, which follow from the name. */
    public TestOrganisation underAnotherCa(Path base) throws IOException {
        return of(material.spec(), base, material.spec().name().hashCode() + 1L);
    }

    private static TestOrganisation of(OrganisationSpec spec, Path base) throws IOException {
        return of(spec, base, spec.name().hashCode());
    }

    private static TestOrganisation of(OrganisationSpec spec, Path base, long seed) throws IOException {
        OrganisationMaterial material =
                OrganisationMaterial.generate(spec, Validity.startingNow(Instant.now()), new Random(seed));
        return new TestOrganisation(material, material.writeTo(base));
    }

    public MspId mspId() {
        return material.customaryMspId();
    }

    public Msp msp() {
        return Msp.of(material.mspConfig(mspId()), MspVersion.V1_4_3, PROVIDER).value();
    }

    /** The member's folder, with {@code msp} and {@code tls}. */
    public Path folder(MemberMaterial peer) {
        return folder.resolve("peers").resolve(peer.name());
    }

    /** Returns the files of a peer or an orderer. */
    public MemberFiles node(int number) {
        return described().node(number);
    }

    /** Returns this organisation for the description of a network, with its anchor peers or orderers. */
    public Organisation described(String... endpoints) {
        return new Organisation(
                material.spec(),
                mspId(),
                folder,
                Stream.of(endpoints)
                        .map(endpoint -> Endpoint.parse(endpoint).value())
                        .toList());
    }

    public X509SigningIdentity identity(MemberMaterial member) {
        return member.identity().signingIdentity(msp(), PROVIDER).value();
    }

    public static TlsCredentials tls(MemberMaterial member) {
        return TlsCredentials.ofPem(member.tls().pem(), member.tls().keyPem());
    }

    public List<X509Certificate> tlsRoots() {
        return TlsTrust.ofPem(msp().tlsRootPems()).servers();
    }

    /** In a channel, with these anchor peers. */
    public ChannelProfile.Organisation asPeers(String... anchors) {
        return new ChannelProfile.Organisation(
                mspId().name(), material.mspConfig(mspId()), described(anchors).endpoints(), List.of());
    }

    public ChannelProfile.Organisation asOrderers(String endpoint) {
        return ChannelProfile.Organisation.ofOrderers(material.spec().name(), material.mspConfig(mspId()), endpoint);
    }
}
