package dev.grapevine.crypto.network;

import dev.grapevine.crypto.generate.OrganisationMaterial;
import dev.grapevine.crypto.generate.OrganisationSpec;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.crypto.msp.MspDirectory;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import org.hyperledger.fabric.protos.msp.FabricMSPConfig;

/**
 * An organisation of a network, and the paths of its files. The files need not exist yet.
 *
 * @param directory its directory in cryptogen's layout
 * @param endpoints its anchor peers or its orderers, as a channel's configuration lists them
 */
public record Organisation(OrganisationSpec spec, MspId mspId, Path directory, List<Endpoint> endpoints) {
    public static final String ADMIN = "Admin";
    public static final String USER = "User1";

    public Organisation {
        endpoints = List.copyOf(endpoints);
    }

    /** Returns an organisation without endpoints, whose files are below {@code base} and whose MSP ID is its name and "MSP". */
    public static Organisation of(OrganisationSpec spec, Path base) {
        return new Organisation(spec, new MspId(spec.name() + "MSP"), spec.folder(base), List.of());
    }

    public Organisation withEndpoints(Endpoint... others) {
        return new Organisation(spec, mspId, directory, List.of(others));
    }

    public Organisation withMspId(MspId other) {
        return new Organisation(spec, other, directory, endpoints);
    }

    public String name() {
        return spec.name();
    }

    /** Returns the first endpoint. */
    public Endpoint endpoint() {
        return endpoints.get(0);
    }

    /** Returns a peer or an orderer; the first has the number 0. */
    public MemberFiles node(int number) {
        Path nodes = directory.resolve(spec.kind() == OrganisationSpec.Kind.PEERS ? "peers" : "orderers");
        return new MemberFiles(mspId(), nodes.resolve(spec.nodes().get(number).commonName()));
    }

    public MemberFiles user(String name) {
        return new MemberFiles(mspId(), directory.resolve("users").resolve(name + "@" + spec.domain()));
    }

    public Path ca() {
        return directory.resolve("ca").resolve(spec.authorityName() + "-cert.pem");
    }

    public Path tlsCa() {
        return directory.resolve("tlsca").resolve("tls" + spec.authorityName() + "-cert.pem");
    }

    /** Generates new CAs and members, and writes them into {@code target}. */
    public void generateInto(Path target) throws IOException {
        OrganisationMaterial.generate(spec, Validity.startingNow(Instant.now()), new SecureRandom())
                .writeInto(target);
    }

    /** Reads the CAs, which can issue further members. */
    public OrganisationMaterial readAuthorities() throws IOException {
        return OrganisationMaterial.readAuthorities(
                spec, directory, Validity.startingNow(Instant.now()), new SecureRandom());
    }

    /** Reads the MSP that goes into a channel's configuration. */
    FabricMSPConfig readMsp() throws IOException {
        Verdict<FabricMSPConfig> msp = MspDirectory.read(directory.resolve("msp"), mspId());
        if (!msp.isAccepted()) {
            throw new IOException(
                    "cannot read the MSP of " + name() + ": " + msp.rejection().detail());
        }
        return msp.value();
    }

    @Override
    public String toString() {
        return name();
    }
}
