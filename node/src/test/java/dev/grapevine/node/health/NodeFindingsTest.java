package dev.grapevine.node.health;

import static dev.grapevine.node.Await.eventually;
import static dev.grapevine.proto.health.Provoked.assertRaised;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.EventLoop;
import dev.grapevine.crypto.generate.CertificateAuthority;
import dev.grapevine.crypto.generate.MemberMaterial;
import dev.grapevine.crypto.generate.OrganisationMaterial;
import dev.grapevine.crypto.generate.SubjectTemplate;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.crypto.msp.KeySource;
import dev.grapevine.crypto.msp.NodeRole;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.data.Scope;
import dev.grapevine.node.GossipMember;
import dev.grapevine.node.NodeOptions;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.TestMembers;
import dev.grapevine.node.TestOrganisation;
import dev.grapevine.node.config.MemberSettings;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.PayloadSigner;
import dev.grapevine.proto.RemoteKey;
import dev.grapevine.proto.health.Provokes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Brings about the findings that a running node can have without a channel. */
@Tag("system")
@Tag("full")
class NodeFindingsTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final NodeResources resources = NodeResources.create(1, 1);
    private final List<GossipMember> started = new ArrayList<>();
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private final Path directory;
    private final Path storage;
    private TestOrganisation organisation;
    private KeySource keys = KeySource.MSP_DIRECTORY;

    NodeFindingsTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        storage = directory.resolve("storage");
        organisation = TestOrganisation.peers("Org1", 2, directory);
    }

    @AfterEach
    void stop() {
        released.complete(true);
        started.forEach(GossipMember::close);
        resources.close();
    }

    private GossipMember start() throws IOException {
        return start(0, storage);
    }

    private GossipMember start(int identity, Path data, String... bootstrap) throws IOException {
        String address = TestMembers.freeAddress();
        MemberFiles files = organisation.node(identity);
        NodeOptions options = NodeOptions.embedded(files.msp(), organisation.mspId(), address, data, keys)
                .withTls(files.tls());
        GossipMember member =
                GossipMember.create(options, MemberSettings.of(address, bootstrap), resources, Meters.NONE);
        started.add(member);
        member.start().join();
        return member;
    }

    private static void awaitFinding(GossipMember member, String name, String cause) {
        eventually(TIMEOUT, () -> assertRaised(name, member.findings().join(), cause));
    }

    private static void awaitNoFinding(GossipMember member) {
        eventually(TIMEOUT, () -> assertThat(member.findings().join()).isEmpty());
    }

    /** Only a bug blocks the loop or throws on it, so the API has no way there. */
    private static EventLoop loopOf(GossipMember member) {
        return (EventLoop) assertThat(member).extracting("runtime.loop").actual();
    }

    @Test
    @Provokes("identity_in_use")
    void aSecondNodeWithTheSameCertificateIsDisplacedUntilTheFirstStops() throws IOException {
        GossipMember witness = start();
        String bootstrap = "127.0.0.1:" + witness.port();
        GossipMember first = start(1, directory.resolve("first"), bootstrap);
        eventually(() -> assertThat(witness.peers().join()).hasSize(1));

        GossipMember second = start(1, directory.resolve("second"), bootstrap);
        awaitFinding(second, "identity_in_use", "is in use by another process");

        first.close();
        awaitNoFinding(second);
    }

    @Test
    @Provokes("not_running")
    void aStoppedNodeSaysSo() throws IOException {
        GossipMember member = start();
        member.close();

        assertRaised("not_running", member.findings().join());
    }

    @Test
    @Provokes("unresponsive")
    void aBlockedLoopIsReportedUntilItResumes() throws IOException {
        GossipMember member = start();
        loopOf(member).execute(released::join);
        awaitFinding(member, "unresponsive", "did not respond");

        released.complete(true);
        awaitNoFinding(member);
    }

    @Test
    @Provokes("internal_error")
    void anExceptionOnTheLoopIsReported() throws IOException {
        GossipMember member = start();
        loopOf(member).execute(() -> {
            throw new IllegalStateException("a planted bug");
        });

        awaitFinding(member, "internal_error", "a planted bug");
    }

    @Test
    @Provokes({"threads_busy", "threads_blocked"})
    void aPoolInASystemCallIsBusyAndOneThatWaitsForAThreadIsBlocked() throws IOException {
        GossipMember member = start();
        Pipe pipe = Pipe.open();
        try (Pipe.SourceChannel source = pipe.source();
                Pipe.SinkChannel sink = pipe.sink()) {
            Future<?> unused =
                    resources.workers().submit(() -> source.read(ByteBuffer.allocate(1)) > 0 && released.join());
            resources.workers().execute(() -> {});
            awaitFinding(member, "threads_busy", "worker threads");

            sink.write(ByteBuffer.allocate(1));
            awaitFinding(member, "threads_blocked", "worker threads");
        }

        released.complete(true);
        awaitNoFinding(member);
    }

    @Test
    @Provokes("key_unavailable")
    void anIdleNodeNoticesTheOutageOfItsHsmAndItsEnd() throws IOException {
        AtomicBoolean connected = new AtomicBoolean(true);
        keys = (key, msp, provider, hashes) -> new HsmKey(
                KeySource.MSP_DIRECTORY.signerOf(key, msp, provider, hashes), connected, new AtomicBoolean());
        GossipMember member = start();

        connected.set(false);
        awaitFinding(member, "key_unavailable", "CKR_DEVICE_REMOVED");

        connected.set(true);
        awaitNoFinding(member);
    }

    /** Like the key in a real token, it learns of an outage only when it signs. */
    private record HsmKey(PayloadSigner key, AtomicBoolean connected, AtomicBoolean failed)
            implements PayloadSigner, RemoteKey {
        @Override
        public ByteString sign(ByteString payload) {
            return sign(payload, true).join();
        }

        @Override
        public CompletableFuture<ByteString> sign(ByteString payload, boolean urgent) {
            failed.set(!connected.get());
            return failed.get()
                    ? CompletableFuture.failedFuture(new IllegalStateException("no token"))
                    : key.signAsync(payload);
        }

        @Override
        public Optional<RemoteKey> remoteKey() {
            return Optional.of(this);
        }

        @Override
        public Optional<String> outage() {
            return failed.get() ? Optional.of("CKR_DEVICE_REMOVED") : Optional.empty();
        }
    }

    @Test
    @Provokes("ca_expired")
    void aNodeStartsWithACertificateThatHasOutlivedItsCa() throws IOException {
        Instant now = Instant.now();
        OrganisationMaterial usual = organisation.material();
        CertificateAuthority expired = CertificateAuthority.root(
                        "old",
                        "old-ca",
                        SubjectTemplate.defaults(),
                        new Validity(now.minus(Duration.ofDays(9)), now.minus(Duration.ofDays(1))),
                        new Random(1))
                .withValidity(new Validity(now.minus(Duration.ofDays(5)), now.plus(Duration.ofDays(365))));
        OrganisationMaterial issuer =
                new OrganisationMaterial(usual.spec(), expired, usual.tlsAuthority(), List.of(), usual.users());
        MemberMaterial node = issuer.issue(usual.nodes().get(0).name(), NodeRole.PEER, List.of("127.0.0.1"));
        OrganisationMaterial issued =
                new OrganisationMaterial(usual.spec(), expired, usual.tlsAuthority(), List.of(node), usual.users());
        organisation = new TestOrganisation(issued, issued.writeTo(directory.resolve("old")));

        awaitFinding(start(), "ca_expired", "old-ca");
    }

    @Test
    @Provokes("not_voting")
    void aVoterWithDamagedVotesDoesNotVote() throws IOException {
        start().close();
        Files.writeString(storage.resolve("lease-votes"), "damaged");

        awaitFinding(start(), "not_voting", "cannot read its saved votes");
    }

    @Test
    @Provokes("data_damaged")
    void aDamagedFileOfReplicatedDataIsNamed() throws IOException {
        Path file = savedData();
        byte[] content = Files.readAllBytes(file);
        content[content.length - 1] ^= 8;
        Files.write(file, content);

        awaitFinding(start(), "data_damaged", file.getFileName().toString());
    }

    @Test
    @Provokes("data_unwritable")
    void aFailedWriteOfReplicatedDataIsReported() throws IOException {
        Path file = savedData();
        GossipMember member = start();
        Files.delete(file);
        Files.createDirectory(file);

        Future<?> unused = member.data(Scope.EVERYBODY).counter("jobs").add(1);
        awaitFinding(member, "data_unwritable", "cannot be written");
    }

    /** Returns the file in which a stopped node has stored a counter. */
    private Path savedData() throws IOException {
        try (GossipMember member = start()) {
            member.data(Scope.EVERYBODY).counter("jobs").add(1).join();
        }
        try (Stream<Path> files = Files.list(storage)) {
            return files.filter(file -> file.getFileName().toString().matches("data-\\w+"))
                    .max(Comparator.comparingLong(file -> file.toFile().length()))
                    .orElseThrow();
        }
    }
}
