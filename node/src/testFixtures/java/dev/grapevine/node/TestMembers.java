package dev.grapevine.node;

import dev.grapevine.crypto.NetworkTrust;
import dev.grapevine.crypto.generate.MemberMaterial;
import dev.grapevine.node.config.MemberSettings;
import dev.grapevine.node.server.Ports;
import dev.grapevine.proto.Meters;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Members of one organisation, all in this JVM and connected by mutual TLS over the loopback interface. */
public final class TestMembers implements AutoCloseable {
    private static final int WORKERS = 2;

    private final Path folder;
    private final TestOrganisation organisation;
    private final NodeResources resources = NodeResources.create(2, WORKERS);
    private final List<GossipMember> started = new ArrayList<>();

    public TestMembers(Path folder) throws IOException {
        this.folder = folder;
        this.organisation = TestOrganisation.peers("Org1", 3, folder);
    }

    /** An address nobody listens on at the moment. */
    public static String freeAddress() throws IOException {
        return "127.0.0.1:" + Ports.free();
    }

    /** A running member; stopped with the others if it is not before. */
    GossipMember start(String address, Meters meters, String... bootstrap) {
        return start(create(address, meters, bootstrap));
    }

    /** A member that the caller starts and closes. */
    GossipMember create(String address, Meters meters, String... bootstrap) {
        return GossipMember.create(next(address), MemberSettings.of(address, bootstrap), resources, meters);
    }

    /** The same, with something that it does before it can answer anybody. */
    GossipMember start(String address, Runnable opening) {
        NodeOptions options = next(address);
        MemberSettings settings = MemberSettings.of(address);
        return start(new GossipMember(new NodeRuntime<>(
                options,
                settings,
                new NetworkTrust(options.msp()),
                resources,
                Meters.NONE,
                (runtime, transport) -> new OpeningParts(
                        runtime.calls().await(() -> new Member(runtime.ports(transport), settings)), opening))));
    }

    private record OpeningParts(Member member, Runnable opening) implements NodeParts {
        @Override
        public void open() {
            opening.run();
        }
    }

    private NodeOptions next(String address) {
        MemberMaterial own = organisation.material().nodes().get(started.size());
        Path files = organisation.folder(own);
        return NodeOptions.embedded(
                        files.resolve("msp"), organisation.mspId(), address, folder.resolve("storage-" + own.name()))
                .withTls(files.resolve("tls"));
    }

    private GossipMember start(GossipMember member) {
        started.add(member);
        member.start().join();
        return member;
    }

    /** Keeps all workers from their work until what is returned has run. */
    Runnable holdWorkers() {
        CompletableFuture<Void> released = new CompletableFuture<>();
        IntStream.range(0, WORKERS).forEach(each -> resources.workers().execute(released::join));
        return () -> released.complete(null);
    }

    TestOrganisation organisation() {
        return organisation;
    }

    @Override
    public void close() {
        started.forEach(GossipMember::close);
        resources.close();
    }
}
