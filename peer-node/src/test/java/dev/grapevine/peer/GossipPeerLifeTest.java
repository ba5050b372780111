package dev.grapevine.peer;

import static dev.grapevine.node.Await.eventually;
import static dev.grapevine.peer.TestNetwork.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.crypto.generate.MemberMaterial;
import dev.grapevine.crypto.generate.OrganisationMaterial;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.ledger.lifecycle.ActiveCondition;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.proto.Meters;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** How a peer begins and ends. */
@Timeout(60)
@Tag("system")
class GossipPeerLifeTest {
    @TempDir
    Path folder;

    private TestNetwork network;

    @BeforeEach
    void start() throws Exception {
        network = new TestNetwork(folder);
    }

    @AfterEach
    void stop() throws Exception {
        network.close();
    }

    @Test
    void continuesWhereItStopped() throws Exception {
        String first = TestNetwork.freeAddress();
        String second = TestNetwork.freeAddress();
        GossipPeer stays = network.start(network.options(0, first));
        PeerOptions options = network.options(1, second, first);
        GossipPeer leaves = network.start(options);
        stays.join(network.genesis).join();
        leaves.join(network.genesis).join();
        network.submit("before");
        eventually(() -> assertThat(height(leaves)).isEqualTo(2));
        String incarnation = Files.readString(options.nodeOptions().storage().resolve("incarnation"));

        leaves.close();
        eventually(() -> assertThat(stays.peers().join()).isEmpty());
        network.submit("meanwhile");
        PeerOptions knowsNobody = network.options(1, second);
        GossipPeer again = network.start(knowsNobody);

        assertThat(again.channels()).containsExactly(CHANNEL);
        assertThat(height(again)).isGreaterThanOrEqualTo(2);
        assertThat(Long.parseUnsignedLong(
                        Files.readString(options.nodeOptions().storage().resolve("incarnation"))))
                .isGreaterThan(Long.parseUnsignedLong(incarnation));
        eventually(() -> assertThat(again.peers().join())
                .extracting(member -> member.pkiId())
                .containsExactly(stays.pkiId()));
        eventually(() -> assertThat(height(again)).isEqualTo(3));
        assertThat(again.block(CHANNEL, 2).join())
                .isEqualTo(stays.block(CHANNEL, 2).join());
    }

    @Test
    void waitsForItsPredecessorToEndAndTakesItsChannels() throws Exception {
        GossipPeer old = network.start(network.options(0, TestNetwork.freeAddress()));
        old.join(network.genesis).join();
        GossipPeer next =
                GossipPeer.create(network.options(0, TestNetwork.freeAddress()), network.resources(), Meters.NONE);
        CompletableFuture<Void> started = next.start();

        assertThat(started).isNotDone();
        old.close();
        started.join();

        assertThat(next.channels()).containsExactly(CHANNEL);
        next.close();
    }

    @Test
    void triesAChannelAgainThatCouldNotBeOpened() throws Exception {
        PeerOptions options = network.options(0, TestNetwork.freeAddress());
        GossipPeer whole = network.start(options);
        whole.join(network.genesis).join();
        whole.close();
        Path missing = options.nodeOptions().storage().resolve("ledgers/" + CHANNEL + "/chain/CURRENT");
        byte[] content = Files.readAllBytes(missing);
        Files.writeString(missing, "damaged");
        GossipPeer peer = network.start(options);
        NodeChannels channels = peer.parts().channels();
        assertThat(channels.open().lifecycles().with(Condition.CLOSED))
                .map(ActiveCondition::channel)
                .containsExactly(CHANNEL);

        Files.write(missing, content);
        channels.openMissing();

        eventually(() -> assertThat(peer.channels()).containsExactly(CHANNEL));
        assertThat(channels.open().lifecycles().with(Condition.CLOSED)).isEmpty();
    }

    @Test
    void saysWhyTheLedgerOfAChannelCannotBeMade() throws Exception {
        MemberMaterial own = network.org1.material().nodes().get(0);
        Path files = network.org1.folder(own);
        GossipPeer peer = network.start(PeerOptions.embedded(
                        files.resolve("msp"), network.org1.mspId(), TestNetwork.freeAddress(), tooDeepForALedger())
                .withTls(files.resolve("tls")));

        var verdict = peer.join(network.genesis).join();

        assertThat(verdict.rejection().detail())
                .contains("the ledger of " + CHANNEL + " cannot be created")
                .contains("File name too long");
        assertThat(peer.health().join())
                .singleElement()
                .satisfies(failure -> assertThat(failure.reason()).startsWith("could not be joined: "));
        assertThat(peer.leave(CHANNEL).join().isAccepted()).isTrue();
        assertThat(peer.health().join()).isEmpty();
    }

    /** Where the folder of a ledger can be made, and no file in it. */
    private Path tooDeepForALedger() {
        int length = 4095 - ("/ledgers/_" + CHANNEL + "/chain").length();
        Path deep = folder;
        while (deep.toString().length() < length - 201) {
            deep = deep.resolve("d".repeat(100));
        }
        return deep.resolve("d".repeat(length - deep.toString().length() - 1));
    }

    @Test
    void endsItsThreadsAndRefusesEveryCallAfterwards() throws Exception {
        String address = TestNetwork.freeAddress();
        GossipPeer peer = network.start(network.options(0, address));
        peer.join(network.genesis).join();
        assertThat(threads(address)).isNotEmpty();

        peer.close();

        eventually(() -> assertThat(threads(address)).isEmpty());
        for (CompletableFuture<?> call : List.of(peer.peers(), peer.status(CHANNEL), peer.join(network.genesis))) {
            assertThatThrownBy(() -> call.get(5, TimeUnit.SECONDS)).hasMessageContaining("not running");
        }
        assertThatThrownBy(peer::port).hasMessageContaining("not running");
        assertThatThrownBy(() -> peer.accept(message -> true, Runnable::run, message -> {}))
                .hasMessageContaining("not running");
        assertThatThrownBy(() -> peer.start().join()).hasMessageContaining("started already");
        peer.close();
    }

    @Test
    void saysWhichChannelCouldNotBeOpenedAndGoesOnWithoutIt() throws Exception {
        PeerOptions options = network.options(0, TestNetwork.freeAddress());
        GossipPeer whole = network.start(options);
        whole.join(network.genesis).join();
        assertThat(whole.health().join()).isEmpty();
        whole.close();
        Files.writeString(options.nodeOptions().storage().resolve("ledgers/" + CHANNEL + "/chain/CURRENT"), "damaged");

        GossipPeer damaged = network.start(options);

        assertThat(damaged.channels()).isEmpty();
        assertThat(damaged.health().join())
                .allMatch(failure -> failure.component().equals("channel " + CHANNEL))
                .satisfiesExactly(
                        closed -> assertThat(closed.reason()).startsWith("cannot be opened: "),
                        damage -> assertThat(damage.remedy()).contains("grapevine ledger repair"));
        assertThat(damaged.leave(CHANNEL).join().isAccepted()).isTrue();
        assertThat(damaged.health().join()).isEmpty();
    }

    @Test
    void saysThatAChannelWasJoinedInVain() throws Exception {
        PeerOptions options = network.options(0, TestNetwork.freeAddress());
        GossipPeer peer = network.start(options);
        Path inTheWay = Files.createDirectory(options.nodeOptions().storage().resolve("incarnation.new"));

        assertThat(peer.join(network.genesis).join().rejection().detail()).contains("cannot save the incarnation");

        assertThat(peer.health().join())
                .extracting(failure -> failure.component())
                .containsExactly("channel " + CHANNEL);
        Files.delete(inTheWay);
    }

    @Test
    void saysThatItsTlsCertificateHasExpiredWhichNoRestartMends() throws Exception {
        Instant yesterday = Instant.now().minus(Duration.ofDays(1));
        OrganisationMaterial old = OrganisationMaterial.generate(
                network.org1.material().spec(),
                new Validity(yesterday.minus(Duration.ofDays(1)), yesterday),
                new Random(1));
        Path peers = old.writeTo(folder.resolve("old")).resolve("peers");
        PeerOptions options = network.options(0, TestNetwork.freeAddress());

        GossipPeer peer = network.start(
                options.withTls(peers.resolve(old.nodes().get(0).name()).resolve("tls")));

        assertThat(peer.health().join())
                .extracting(failure -> failure.component())
                .containsExactly("server-tls certificate");
        assertThat(peer.liveness().join()).isEmpty();
    }

    @Test
    void leavesNothingBehindWhenItsAddressIsTaken() throws Exception {
        String address = TestNetwork.freeAddress();
        GossipPeer first = network.start(network.options(0, address));
        GossipPeer second = GossipPeer.create(network.options(1, address), network.resources(), Meters.NONE);

        assertThatThrownBy(() -> second.start().join()).hasMessageContaining("another process is already listening");
        second.close();
        first.close();

        eventually(() -> assertThat(threads(address)).isEmpty());
        network.start(network.options(1, address));
    }

    @Test
    @Tag("full")
    void canBeClosedFromAListenerWithADirectExecutor() throws Exception {
        GossipPeer peer = network.start(network.options(0, TestNetwork.freeAddress()));
        peer.join(network.genesis).join();
        CompletableFuture<String> answer = new CompletableFuture<>();
        peer.onCommit(CHANNEL, Runnable::run, block -> {
            try {
                peer.close();
                answer.complete("closed");
            } catch (IllegalStateException e) {
                answer.complete(String.valueOf(e.getMessage()));
            }
        });

        network.submit("a block");

        assertThat(answer.get(20, TimeUnit.SECONDS)).isEqualTo("closed");
        assertThat(peer.ended()).isCompleted();
    }

    @Test
    @Tag("full")
    void doesNotTalkToAnOrganisationItSharesNoChannelWith() throws Exception {
        String address = TestNetwork.freeAddress();
        GossipPeer member = network.start(network.options(0, address));
        member.join(network.genesis).join();
        GossipPeer stranger = network.start(network.options(
                network.org2, network.org2.material().nodes().get(0), TestNetwork.freeAddress(), address));
        GossipPeer friend = network.start(network.options(1, TestNetwork.freeAddress(), address));

        eventually(() -> assertThat(member.peers().join()).hasSize(1));

        assertThat(member.peers().join()).extracting(found -> found.pkiId()).containsExactly(friend.pkiId());
        assertThat(stranger.peers().join()).isEmpty();
        assertThat(member.identities().join()).hasSize(2);
    }

    @Test
    void stopsAndSaysSoWhenMemoryHasRunOut() throws Exception {
        GossipPeer peer = network.start(network.options(0, TestNetwork.freeAddress()));

        network.resources().workers().execute(() -> {
            throw new OutOfMemoryError("none left");
        });

        assertThatThrownBy(() -> peer.ended().get(20, TimeUnit.SECONDS)).hasRootCauseMessage("none left");
        assertThatThrownBy(() -> peer.peers().get(5, TimeUnit.SECONDS)).hasMessageContaining("not running");
        assertThat(network.resources().outOfMemory()).isCompleted();
    }

    private static List<String> threads(String address) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(Thread::isAlive)
                .map(Thread::getName)
                .filter(name -> name.equals("grapevine-" + address) || name.equals("ledger-" + CHANNEL))
                .toList();
    }

    private static long height(GossipPeer peer) {
        return peer.status(CHANNEL).join().orElseThrow().height();
    }
}
