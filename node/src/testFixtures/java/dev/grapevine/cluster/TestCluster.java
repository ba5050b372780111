package dev.grapevine.cluster;

import dev.grapevine.crypto.generate.MemberMaterial;
import dev.grapevine.crypto.generate.OrganisationMaterial;
import dev.grapevine.crypto.generate.OrganisationSpec;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.crypto.msp.NodeRole;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.TestMembers;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Members of one cluster in this JVM, with certificates as {@code grapevine cluster init} makes them. */
public final class TestCluster implements AutoCloseable {
    private final Path folder;
    private final OrganisationMaterial material;
    private final NodeResources resources = NodeResources.create(2, 2);
    private final List<Cluster> started = new ArrayList<>();

    /** @param names of the members there can be */
    public TestCluster(Path folder, String... names) throws IOException {
        this.folder = folder;
        this.material = OrganisationMaterial.generate(
                OrganisationSpec.members(List.of(names)), Validity.startingNow(Instant.now()), new SecureRandom());
        material.writeInto(folder);
    }

    /** Puts new certificates into a member's folder. */
    public void renew(String name) throws IOException {
        List<MemberMaterial> renewed = List.of(material.issue(name, NodeRole.PEER, List.of(name, "localhost")));
        new OrganisationMaterial(
                        material.spec(), material.authority(), material.tlsAuthority(), renewed, material.users())
                .writeInto(folder);
    }

    /** A member's folder. */
    public Path identity(String name) {
        return folder.resolve("peers").resolve(name);
    }

    /** A member that knows those started before. */
    public ClusterBuilder member(String name) throws IOException {
        return Cluster.of(identity(name), TestMembers.freeAddress())
                .resources(resources)
                .seeds(started.stream()
                        .map(each -> "localhost:" + each.member().port())
                        .toArray(String[]::new));
    }

    /** Starts a member; it is stopped with the others if it is not before. */
    public Cluster start(ClusterBuilder member) {
        Cluster cluster = member.start().join();
        started.add(cluster);
        return cluster;
    }

    @Override
    public void close() {
        started.forEach(TestCluster::discard);
        resources.close();
    }

    /** Closes a member whose data nobody needs any more. */
    private static void discard(Cluster member) {
        try {
            member.close();
        } catch (IllegalStateException e) {
            if (!String.valueOf(e.getMessage()).startsWith("Shared data was not handed over")) {
                throw e;
            }
        }
    }
}
