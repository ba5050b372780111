package dev.grapevine.crypto.generate;

import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.msp.MspVersion;
import dev.grapevine.crypto.msp.NodeRole;
import dev.grapevine.crypto.msp.X509SigningIdentity;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.MspId;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The keys and certificates of a network on one machine: organisations of peers, numbered from 1 on, and one that orders.
 *
 * @param folder has them in cryptogen's layout
 */
public record NetworkMaterial(Path folder) {
    public static final MspId ORDERERS = new MspId("OrdererMSP");
    private static final String ORDERER_DOMAIN = "orderer.local";

    /**
     * Makes everything anew.
     *
     * @param organisations how many have peers
     * @param peers how many peers each of them has
     * @param orderer {@code host:port} of the ordering node
     * @param anchors anchor peers of the first organisation
     * @return a channel of all of them
     */
    public ChannelProfile generate(ChannelId channel, int organisations, int peers, String orderer, Endpoint... anchors)
            throws IOException {
        List<ChannelProfile.Organisation> application = new ArrayList<>();
        for (int number = 1; number <= organisations; number++) {
            application.add(ChannelProfile.Organisation.ofPeers(
                    "Org" + number,
                    write(OrganisationSpec.peers("Org" + number, domain(number), peers))
                            .mspConfig(mspId(number)),
                    number == 1 ? anchors : new Endpoint[0]));
        }
        ChannelProfile.Organisation orderers = ChannelProfile.Organisation.ofOrderers(
                "Orderer",
                write(OrganisationSpec.orderers("Orderer", ORDERER_DOMAIN, 1)).mspConfig(ORDERERS),
                orderer);
        return ChannelProfile.of(channel, application, List.of(orderers), Instant.now());
    }

    private OrganisationMaterial write(OrganisationSpec spec) throws IOException {
        OrganisationMaterial made =
                OrganisationMaterial.generate(spec, Validity.startingNow(Instant.now()), new SecureRandom());
        made.writeTo(folder);
        return made;
    }

    public static MspId mspId(int organisation) {
        return new MspId("Org" + organisation + "MSP");
    }

    private static String domain(int organisation) {
        return "org" + organisation + ".local";
    }

    /** The folder of a peer: {@code msp} and {@code tls} below it. */
    public Path peer(int organisation, int number) {
        return folder.resolve("peerOrganizations/%1$s/peers/peer%2$d.%1$s".formatted(domain(organisation), number));
    }

    /** The folder of a user of the first organisation: {@code User1} or {@code Admin}. */
    public Path user(String name) {
        return user(1, name);
    }

    /** The folder of a user of any organisation. */
    public Path user(int organisation, String name) {
        return folder.resolve("peerOrganizations/%1$s/users/%2$s@%1$s".formatted(domain(organisation), name));
    }

    /** Issues further clients of the first organisation, which exist only in memory. */
    public List<X509SigningIdentity> newClients(int count, SignatureProvider provider) throws IOException {
        Path directory = folder.resolve("peerOrganizations").resolve(domain(1));
        CertificateAuthority authority = CertificateAuthority.read(
                directory.resolve("ca"),
                "ca." + domain(1),
                SubjectTemplate.defaults(),
                Validity.startingNow(Instant.now()),
                new SecureRandom());
        Msp msp = Msp.ofDirectory(directory.resolve("msp"), mspId(1), MspVersion.V3_0, provider)
                .value();
        return IntStream.range(0, count)
                .mapToObj(number -> authority
                        .issueIdentity("Client" + number + "@" + domain(1), NodeRole.CLIENT)
                        .signingIdentity(msp, provider)
                        .value())
                .toList();
    }

    /** The folder of the ordering node. */
    public Path orderer() {
        return folder.resolve("ordererOrganizations/%1$s/orderers/orderer0.%1$s".formatted(ORDERER_DOMAIN));
    }

    /**
     * A member's identity.
     *
     * @param member its folder
     */
    public static X509SigningIdentity identity(Path member, MspId mspId, SignatureProvider provider) {
        return X509SigningIdentity.ofDirectory(member.resolve("msp"), mspId, MspVersion.V3_0, provider)
                .value();
    }
}
