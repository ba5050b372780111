package dev.grapevine.replication.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.admin.OrganisationAgreement.Result;
import dev.grapevine.replication.agreement.ModelledChannel.Peer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgreementWatchTest {
    private static final int HOUR = 3600;
    private static final String FORK = "B and C agree with each other and differ from this peer ";

    private final ModelledChannel channel = new ModelledChannel();
    private final Peer own = channel.own;
    private final Peer b = channel.add("B");
    private final Peer c = channel.add("C");

    @TempDir
    Path directory;

    private void runFirstMinute() {
        channel.start(DisagreementFile.in(directory));
        channel.runSeconds(60);
    }

    private void forkAtTheNextBlock() {
        runFirstMinute();
        channel.runSeconds(HOUR);
        own.invalidates(1000);
        List.of(own, b, c).forEach(peer -> peer.height = 1001);
    }

    @Test
    void comparesAtOnceAfterADisputedBlockAndNamesTheKey() {
        forkAtTheNextBlock();
        channel.disputed.add(1000L);

        channel.runSeconds(5);

        assertThat(channel.fork())
                .startsWith(FORK + "from block 1000 on")
                .contains("ledger.fabricRelease", "--from 1000 --apply-release");
        assertThat(channel.with("B").getDescription()).contains("ledger.fabricRelease");
    }

    @Test
    void aForkAtAnotherBlockDoesNotNameTheKey() {
        channel.disputed.add(500L);
        forkAtTheNextBlock();

        channel.runSeconds(HOUR);

        assertThat(channel.fork()).startsWith(FORK).doesNotContain("ledger.fabricRelease");
    }

    @Test
    void comparesWithEveryOrganisationInTheFirstMinute() {
        channel.add("Own").height = 900;
        IntStream.range(0, 30).forEach(index -> channel.add("Org" + index));

        runFirstMinute();

        assertThat(channel.organisations)
                .allMatch(id -> channel.with(id.name()).getResult() == Result.SAME_COMMIT_HASH);
        assertThat(channel.with("Own").getDescription())
                .isEqualTo("agrees up to block 899: the commit hashes are equal");
        assertThat(channel.meters.value("ledger_agreed_height", "B")).isEqualTo(1000);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void comparesWithPeersThatLeaveOutTheTransactions() {
        b.sendsTransactions = false;
        c.invalidates(700).sendsTransactions = false;

        runFirstMinute();

        assertThat(channel.with("B").getResult()).isEqualTo(Result.SAME_COMMIT_HASH);
        assertThat(channel.with("C").getDescription()).contains("block 700");
    }

    @Test
    void comparesWithAPeerAsSoonAsItAppears() {
        b.alive = false;
        runFirstMinute();
        channel.runSeconds(HOUR);
        assertThat(channel.with("B").getResult()).isEqualTo(Result.NOT_COMPARED);

        b.alive = true;
        channel.runSeconds(5);

        assertThat(channel.with("B").getResult()).isEqualTo(Result.SAME_COMMIT_HASH);
    }

    @Test
    @Tag("full")
    void fetchesAtMostABlockEachMinuteFromALargeChannel() {
        IntStream.range(0, 200).forEach(index -> channel.add("Org" + index % 40));
        runFirstMinute();
        channel.runSeconds(HOUR);
        int before = channel.requests();

        channel.runSeconds(3 * HOUR);

        assertThat(channel.requests() - before).isBetween(4 * 42, 5 * 42);
    }

    @Test
    void twoOtherOrganisationsProveAForkAndNameItsFirstBlock() {
        own.invalidates(417);
        c.height = 600;

        runFirstMinute();

        assertThat(channel.fork())
                .startsWith(
                        FORK + "from block 417 on: transaction 0 is MVCC_READ_CONFLICT at this peer and VALID at peer");
        assertThat(channel.meters.value("ledger_forked")).isEqualTo(1);
        assertThat(channel.meters.value("ledger_organisation_differs")).isEqualTo(2);
        assertThat(channel.meters.value("ledger_peer_verdict_differences", "B peer0:7051"))
                .isPositive();
    }

    @Test
    void aMinorityThatRespondsFirstNeverCountsAsAFork() {
        b.invalidates(5);
        c.invalidates(5);
        Peer d = channel.add("D");
        d.delay = Duration.ofSeconds(15);

        channel.start(DisagreementFile.in(directory));
        for (int second = 0; second < 120; second++) {
            channel.runSeconds(1);
            assertThat(channel.unrefutedFork()).isEmpty();
        }
        assertThat(channel.meters.value("ledger_organisation_differs")).isEqualTo(2);

        d.alive = false;
        assertThat(DisagreementFile.in(directory).fork(own.organisation)).isEmpty();
        runFirstMinute();
        assertThat(channel.unrefutedFork())
                .as("after a restart without the agreeing organisation")
                .isEmpty();
    }

    @Test
    void aForkEndsOnlyWhenEnoughOrganisationsHaveAgreedWithThisPeer() {
        b.invalidates(5);
        c.invalidates(5);
        Peer d = channel.add("D");
        d.alive = false;
        d.height = 5;
        runFirstMinute();
        assertThat(channel.fork()).startsWith(FORK);

        d.alive = true;
        channel.runSeconds(HOUR);
        assertThat(channel.unrefutedFork())
                .as("while it lacks the disputed block")
                .startsWith(FORK);

        d.height = 1000;
        channel.runSeconds(HOUR);
        assertThat(channel.unrefutedFork()).isEmpty();
    }

    @Test
    void aMajorityProvesAForkDespiteAnOrganisationThatAgrees() {
        own.invalidates(5);
        channel.add("D");
        channel.add("E").invalidates(5);

        runFirstMinute();

        assertThat(channel.unrefutedFork()).startsWith("B and C and D agree with each other");
    }

    @Test
    void differentWritesWithEqualCodesAreAFork() {
        own.otherWritesFrom = 20;

        runFirstMinute();

        assertThat(channel.fork()).startsWith(FORK + "from block 20 on").endsWith("another commit hash");
    }

    @Test
    void oneOrganisationAndTheOwnOnlyRaiseTheAlert() {
        b.invalidates(5);
        channel.add("B").invalidates(5);
        channel.add("Own").invalidates(5);

        runFirstMinute();
        channel.runSeconds(HOUR);

        assertThat(channel.fork()).isEmpty();
        assertThat(channel.with("B").getResult()).isEqualTo(Result.DIFFERENT);
        assertThat(channel.with("Own").getResult()).isEqualTo(Result.DIFFERENT);
        assertThat(channel.with("C").getResult()).isEqualTo(Result.SAME_COMMIT_HASH);
        assertThat(channel.meters.value("ledger_organisation_differs")).isEqualTo(2);
    }

    @Test
    void organisationsThatAlsoDifferFromEachOtherProveNothing() {
        b.invalidates(5);
        c.codes.put(5L, TxValidationCode.PHANTOM_READ_CONFLICT);
        channel.add("D").invalidates(7);

        runFirstMinute();
        channel.runSeconds(HOUR);

        assertThat(channel.fork()).isEmpty();
        assertThat(channel.meters.value("ledger_organisation_differs")).isEqualTo(3);
    }

    @Test
    void noPeerCanHideAForkByLyingLaggingOrSilence() {
        own.invalidates(417);
        b.invalidates(417);
        c.delay = Duration.ofDays(1);
        channel.add("B").invalidates(2);
        channel.add("C").height = 100;
        channel.add("A").invalidates(1).delay = Duration.ofSeconds(19);
        channel.add("A").tampering = block -> block.substring(1);
        channel.add("D").invalidates(417).height = -1;
        channel.add("B");
        channel.add("C");

        runFirstMinute();
        channel.runSeconds(180);

        for (int minute = 0; minute < 60; minute++) {
            channel.runSeconds(60);
            assertThat(channel.fork()).contains(FORK + "from block 417 on");
        }
    }

    @Test
    void aPeerThatDragsOutTheSearchDoesNotHoldUpItsOrganisation() {
        own.invalidates(417);
        b.invalidates(3).delay = Duration.ofSeconds(19);
        channel.add("B");

        runFirstMinute();
        channel.runSeconds(10);

        assertThat(channel.fork()).startsWith(FORK);
    }

    @Test
    void aPeerThatKeepsChangingItsStoryCausesLittleTrafficToOthers() {
        runFirstMinute();
        channel.runSeconds(HOUR);
        c.requests.clear();

        for (int minute = 1; minute <= 60; minute++) {
            b.codes.clear();
            b.invalidates(minute);
            channel.runSeconds(60);
            assertThat(channel.fork()).isEmpty();
        }

        assertThat(c.requests).hasSizeLessThan(40);
    }

    @Test
    void peersThatLackTheFirstDifferentBlockOnlyRaiseTheAlert() {
        own.invalidates(417);
        b.first = 700;
        c.first = 800;

        runFirstMinute();

        assertThat(channel.fork()).isEmpty();
        assertThat(channel.with("C").getDescription()).contains("at block 800, and perhaps earlier");
    }

    /** The pruned block may as well have had a code that Go peers choose at random, and any client can submit such a transaction. */
    @Test
    void aPrunedPeerReportsDifferentHashesButStaysReady() {
        own.invalidates(417).first = 500;

        runFirstMinute();

        assertThat(channel.fork()).isEmpty();
        assertThat(channel.with("B").getDescription()).contains("at block 500, and perhaps earlier");
    }

    @Test
    void missingMalformedAndUnvalidatedBlocksAreNoDifference() {
        b.first = 1000;
        c.codes.put(999L, TxValidationCode.NOT_VALIDATED);
        channel.add("D").tampering = block -> ByteString.copyFromUtf8("no block");
        channel.add("E").tampering = block -> own.block(3);
        channel.add("F").delay = Duration.ofSeconds(25);

        runFirstMinute();

        assertThat(List.of("B", "C", "D", "E", "F"))
                .allMatch(id -> channel.with(id).getDescription().endsWith("have sent no validated block"));
        assertThat(channel.unclaimed).as("late responses").isZero();
    }

    @Test
    void aMissingCommitHashIsNoDifferenceAndProvesOnlyOneBlock() {
        b.hasHashes = false;
        runFirstMinute();
        assertThat(channel.with("B").getDescription())
                .startsWith("agrees on the validation codes of block 999, which proves nothing about other blocks");

        own.hasHashes = false;
        runFirstMinute();

        assertThat(channel.with("B").getResult()).isEqualTo(Result.SAME_CODES);
        assertThat(channel.with("C").getResult()).isEqualTo(Result.SAME_CODES);
    }

    @Test
    void withoutCommitHashesAForkOutlastsEqualBlocksAndARestart() {
        own.invalidates(999).hasHashes = false;
        c.alive = false;
        runFirstMinute();
        List.of(own, b, c).forEach(peer -> peer.height = 2000);
        c.alive = true;
        channel.runSeconds(HOUR);
        assertThat(channel.fork()).startsWith(FORK + "at block 999");

        b.alive = false;
        c.alive = false;
        channel.start(DisagreementFile.in(directory));

        assertThat(channel.fork()).startsWith(FORK + "at block 999");
        channel.runSeconds(HOUR);
        assertThat(channel.fork()).startsWith(FORK + "at block 999");
    }

    @Test
    void aDamagedFileIsReplaced() throws IOException {
        Files.writeString(directory.resolve("disagreements"), "damaged");
        own.invalidates(417);

        runFirstMinute();

        assertThat(DisagreementFile.in(directory).stored().entries()).hasSize(2);
    }

    @Test
    void withCouchDbOnlyDifferentCodesAreAFork() {
        channel.comparableHashes = false;
        own.otherWritesFrom = 20;
        runFirstMinute();
        assertThat(channel.with("B").getDescription()).endsWith("cannot be compared from block 20 on");
        b.requests.clear();
        channel.runSeconds(120);
        assertThat(b.requests).as("no second search").containsExactly(999L, 20L, 19L);

        own.invalidates(10);
        runFirstMinute();

        assertThat(channel.fork()).startsWith(FORK + "from block 10 on");
    }

    @Test
    void aCodeThatGoPeersChooseAtRandomIsNoFork() {
        own.codes.put(30L, TxValidationCode.INVALID_CHAINCODE);
        b.codes.put(30L, TxValidationCode.ENDORSEMENT_POLICY_FAILURE);
        c.codes.put(30L, TxValidationCode.ENDORSEMENT_POLICY_FAILURE);

        runFirstMinute();

        assertThat(channel.fork()).isEmpty();
        assertThat(channel.with("B").getResult()).isEqualTo(Result.SAME_CODES);
    }

    @Test
    void aRepairedLedgerIsReadyWithoutTheOtherPeers() {
        own.invalidates(417);
        runFirstMinute();
        b.alive = false;
        c.alive = false;

        own.codes.clear();
        channel.runSeconds(25);

        assertThat(channel.fork()).isEmpty();
        assertThat(channel.meters.value("ledger_forked")).isZero();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aRebuildThatRepeatsTheMistakeIsForkedAgain() {
        own.invalidates(999).hasHashes = false;
        runFirstMinute();
        List.of(own, b, c).forEach(peer -> peer.height = 2000);
        channel.validatedHeight = 100;
        channel.runSeconds(60);
        assertThat(channel.fork()).isEmpty();
        assertThat(channel.with("B").getBlock()).isEqualTo(99);

        channel.validatedHeight = 2000;
        assertThat(channel.fork()).as("before the new result is read").isEmpty();
        assertThat(channel.unrefutedFork())
                .as("no snapshot may be taken in between")
                .startsWith(FORK);
        channel.runSeconds(5);

        assertThat(channel.fork()).startsWith(FORK);
    }

    @Test
    void theForkEndsWhenTheOthersAreRepairedReplacedOrRemoved() {
        b.invalidates(5);
        c.invalidates(5);
        Peer d = channel.add("D").invalidates(5);
        runFirstMinute();

        b.codes.clear();
        c.alive = false;
        channel.add("C");
        d.alive = false;
        channel.organisations.remove(d.organisation);
        channel.runSeconds(70);

        assertThat(channel.fork()).isEmpty();
        assertThat(channel.meters.value("ledger_organisation_differs")).isZero();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aComparisonThatEndsAfterItsOrganisationWasRemovedDoesNotCount() {
        b.invalidates(999);
        c.invalidates(999).delay = Duration.ofSeconds(10);
        channel.start();
        channel.runSeconds(11);

        c.alive = false;
        c.delay = Duration.ofDays(1);
        channel.organisations.remove(c.organisation);
        channel.runSeconds(HOUR);

        assertThat(channel.fork()).isEmpty();
    }
}
