package dev.grapevine.services.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.services.RecordedLedger;
import dev.grapevine.services.ScriptedPeer;
import dev.grapevine.services.VisiblePeer;
import dev.grapevine.services.VisiblePeers;
import dev.grapevine.services.endorser.EndorserService;
import dev.grapevine.services.gateway.failover.VirtualClock;
import dev.grapevine.services.gateway.failover.VirtualNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.gossip.Chaincode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndorserDirectoryTest implements VisiblePeers {
    private static final List<VisiblePeer> PEERS = List.of(ScriptedPeer.visible(
            "other:7051",
            TestGateway.ORG2,
            1,
            Chaincode.newBuilder().setName("kvstore").build()));

    private final List<CompletableFuture<List<VisiblePeer>>> lookups = new ArrayList<>();
    private Instant now = Instant.EPOCH;
    private int absences;
    private RecordedLedger ledger;
    private EndorserDirectory directory;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        ledger = new RecordedLedger(folder);
        ScriptedPeer peer = new ScriptedPeer();
        EndorserService endorser = new EndorserService(
                ledger.channels,
                peer,
                peer,
                ModelledCrypto.identity(TestGateway.ORG1, "self"),
                peer,
                ScriptedPeer.ENDORSER);
        directory = new EndorserDirectory(
                this,
                LocalEndorser.of(endorser, "self:7051", Duration.ofDays(1)),
                new VirtualNetwork(new VirtualClock(1)).connectionsOf("self:7051"),
                ((InstantSource) () -> now).withZone(ZoneOffset.UTC),
                away -> absences++);
    }

    @AfterEach
    void close() {
        ledger.close();
    }

    @Test
    void callsShareALookupUntilItIsOld() {
        List<CompletableFuture<List<VisiblePeer>>> waiting = List.of(ask(), ask());
        lookups.get(0).complete(PEERS);

        assertThat(waiting).allSatisfy(call -> assertThat(call).isCompletedWithValue(PEERS));
        assertThat(ask()).isCompletedWithValue(PEERS);
        assertThat(lookups).hasSize(1);
        now = now.plusMillis(100);
        assertThat(ask()).isNotDone();
    }

    @Test
    void aLookupFromBeforeAChangeOfMembersIsNotReused() {
        assertThat(ask()).isNotDone();
        directory.invalidate();
        lookups.get(0).complete(List.of());

        assertLooksUpAgain();
    }

    @Test
    void aFailedLookupIsNotReused() {
        assertThat(ask()).isNotDone();
        lookups.get(0).completeExceptionally(new IllegalStateException("the loop is busy"));

        assertLooksUpAgain();
    }

    @ParameterizedTest
    @CsvSource({"true, false, 2", "true, true, 0", "false, false, 0"})
    void anUnreadyPeerWithoutChaincodesIsAwayForAMinute(boolean isUnready, boolean hasChaincode, int expected) {
        VisiblePeer peer = PEERS.get(0);
        List<Chaincode> chaincodes = hasChaincode ? peer.chaincodes() : List.of();
        List<VisiblePeer> seen =
                List.of(new VisiblePeer(peer.member(), peer.organisation(), 1, chaincodes, peer.signed(), isUnready));

        for (int seconds : List.of(0, 59, 60, 3600)) {
            now = Instant.EPOCH.plusSeconds(seconds);
            CompletableFuture<List<VisiblePeer>> call = ask();
            lookups.remove(0).complete(seen);
            assertThat(call).isCompleted();
        }

        assertThat(absences).isEqualTo(expected);
    }

    private void assertLooksUpAgain() {
        CompletableFuture<List<VisiblePeer>> next = ask();
        assertThat(lookups).hasSize(2);
        lookups.get(1).complete(PEERS);
        assertThat(next).isCompletedWithValue(PEERS);
    }

    private CompletableFuture<List<VisiblePeer>> ask() {
        return directory.of(ledger.channels.find(TestGateway.CHANNEL).orElseThrow(), Runnable::run);
    }

    @Override
    public CompletableFuture<Set<PkiId>> belonging(ChannelId channel, Set<PkiId> peers) {
        throw new AssertionError("the directory lists only live peers");
    }

    @Override
    public CompletableFuture<List<VisiblePeer>> all() {
        throw new AssertionError("endorsers belong to a channel");
    }

    @Override
    public CompletableFuture<List<VisiblePeer>> inChannel(ChannelId channel) {
        CompletableFuture<List<VisiblePeer>> lookup = new CompletableFuture<>();
        lookups.add(lookup);
        return lookup;
    }
}
