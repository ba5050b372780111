package dev.grapevine.bank.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.DUPLICATE_TXID;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.MVCC_READ_CONFLICT;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.VALID;

import dev.grapevine.bank.checks.Chain.Block;
import dev.grapevine.bank.checks.Chain.Entry;
import dev.grapevine.bank.checks.Chain.Intent;
import dev.grapevine.bank.checks.CommitsAreKept.Acknowledged;
import dev.grapevine.bank.checks.EventsArriveOnce.BlockEvent;
import dev.grapevine.bank.checks.EventsArriveOnce.ChaincodeEvent;
import dev.grapevine.bank.checks.HistoryFollowsFromChain.History;
import dev.grapevine.bank.checks.InvalidCertificatesAreRefused.Lockout;
import dev.grapevine.bank.checks.PeersDoNotCrash.Exited;
import dev.grapevine.bank.checks.PeersDoNotCrash.Logged;
import dev.grapevine.bank.checks.PurgedDataStaysGone.Lookup;
import dev.grapevine.bank.checks.SnapshotsMatchChain.Snapshot;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Each check accepts correct observations of a small chain, and reports each kind of wrong observation. */
class ChecksTest {
    private static final PeerId FOUNDER = new PeerId("founder", 0);
    private static final PeerId JOINER = new PeerId("joiner", 2);
    private static final long HALF = Book.TOTAL / 2;
    private static final List<Entry> LAST_ENTRIES =
            List.of(new Entry("second", VALID), new Entry("conflict", MVCC_READ_CONFLICT));

    /** Block 1 opens two accounts. Blocks 2 and 3 move 5 and 7 from the first account to the second. */
    private static Journal chain() {
        return new Journal()
                .add(
                        intent("open", HALF, HALF),
                        intent("first", -5, 5),
                        intent("second", -7, 7),
                        intent("conflict", -9, 9),
                        new Block(FOUNDER, 0, "", List.of()),
                        new Block(FOUNDER, 1, "h1", List.of(new Entry("open", VALID))),
                        new Block(FOUNDER, 2, "h2", List.of(new Entry("first", VALID))),
                        new Block(FOUNDER, 3, "h3", LAST_ENTRIES));
    }

    private static Intent intent(String id, long first, long second) {
        return new Intent(id, "bank", List.of(new Posting(Book.PUBLIC, 0, first), new Posting(Book.PUBLIC, 1, second)));
    }

    private static Balances balances(long first, long second, long minHeight, long maxHeight) {
        return Balances.of(
                FOUNDER, Book.PUBLIC, "bank", new long[] {HALF + first, HALF + second}, minHeight, maxHeight);
    }

    private static List<String> violations(Check check, Record... observations) {
        Journal journal = chain().add(observations);
        return check.violations(journal, new Chain(journal)).toList();
    }

    private static void accepts(Check check, Record... observations) {
        assertThat(violations(check, observations)).isEmpty();
    }

    private static void reports(String text, Check check, Record... observations) {
        assertThat(violations(check, observations)).singleElement().asString().contains(text);
    }

    @Test
    void sumsMustBeTheTotal() {
        Check check = new SumsAreInvariant();
        accepts(check, balances(-5, 5, 2, 4));
        reports("sum to " + (Book.TOTAL + 5), check, balances(0, 5, 2, 4));
    }

    @Test
    void balancesMustBeThoseOfAHeightDuringTheCall() {
        Check check = new BalancesFollowFromChain();
        accepts(check, balances(0, 0, 2, 4), balances(-5, 5, 3, 3), balances(-12, 12, 2, 4));
        reports("no height from 3 to 4", check, balances(0, 0, 3, 4));
        reports("no height from 2 to 3", check, balances(-12, 12, 2, 3));
        reports("no height", check, balances(-7, 7, 2, 4));
        reports("no height", check, balances(-21, 21, 2, 4));
    }

    @Test
    void observationsOfBlocksThatAreNotKnownYetAreLeftForLater() {
        accepts(new BalancesFollowFromChain(), balances(-20, 20, 4, 5));
        accepts(new CommitsAreKept(), new Acknowledged(FOUNDER, 4, new Entry("later", VALID)));
    }

    @Test
    void acknowledgedCommitsMustBeInTheirBlocks() {
        Check check = new CommitsAreKept();
        accepts(check, new Acknowledged(JOINER, 3, new Entry("conflict", MVCC_READ_CONFLICT)));
        reports("not in block 3", check, new Acknowledged(JOINER, 3, new Entry("lost", VALID)));
        reports("not in block 3", check, new Acknowledged(JOINER, 3, new Entry("conflict", VALID)));
    }

    @Test
    void aTransactionMustBeAppliedOnlyOnce() {
        Check check = new CommitsAreKept();
        accepts(check, new Block(FOUNDER, 4, "h4", List.of(new Entry("first", DUPLICATE_TXID))));
        reports("a second time", check, new Block(FOUNDER, 4, "h4", List.of(new Entry("first", VALID))));
    }

    @Test
    void peersMustAgreeOnCodesAndCommitHashes() {
        Check check = new PeersAgree();
        accepts(check, new Block(JOINER, 3, "h3", LAST_ENTRIES));
        reports("forked", check, new Block(JOINER, 3, "other", LAST_ENTRIES));
        reports("forked", check, new Block(JOINER, 2, "h2", List.of(new Entry("first", DUPLICATE_TXID))));
        reports("without a commit hash", check, new Block(FOUNDER, 4, "", List.of()));
    }

    @Test
    void listenersMustReceiveEachBlockOnce() {
        Check check = new EventsArriveOnce("bank");
        accepts(check, new BlockEvent(JOINER, 2), new BlockEvent(FOUNDER, 0), new BlockEvent(JOINER, 3));
        reports("instead of", check, new BlockEvent(JOINER, 2), new BlockEvent(JOINER, 2));
        reports("instead of", check, new BlockEvent(FOUNDER, 0), new BlockEvent(FOUNDER, 2));
    }

    @Test
    void listenersMustReceiveEachEventOfAValidTransactionOnce() {
        Check check = new EventsArriveOnce("bank");
        ChaincodeEvent first = new ChaincodeEvent(JOINER, 2, "first");
        ChaincodeEvent second = new ChaincodeEvent(JOINER, 3, "second");
        accepts(check, first, second);
        reports("instead of", check, first, first, second);
        reports("instead of", check, second);
        reports("instead of nothing", check, first, second, new ChaincodeEvent(JOINER, 3, "conflict"));
    }

    @Test
    void aHistoryMustListTheValidChangesThatThePeerHas() {
        Check check = new HistoryFollowsFromChain();
        accepts(
                check,
                new History(FOUNDER, 0, List.of("first", "open"), 2, 4),
                new History(JOINER, 1, List.of("second", "first"), 4, 4));
        reports("does not explain", check, new History(FOUNDER, 0, List.of("second", "open"), 2, 4));
        reports("does not explain", check, new History(FOUNDER, 0, List.of("first", "open"), 4, 4));
        reports("does not explain", check, new History(JOINER, 0, List.of("conflict", "second", "first"), 4, 4));
    }

    @Test
    void aPurgedValueMustNotBeFoundAfterThePurge() {
        Check check = new PurgedDataStaysGone();
        accepts(check, new Lookup(FOUNDER, "k", "bank", 3, 3, true), new Lookup(FOUNDER, "k", "bank", 3, 4, false));
        reports("purged value", check, new Lookup(FOUNDER, "k", "bank", 3, 4, true));
    }

    @Test
    void snapshotsMustMatchTheirBlockAndEachOther() {
        Check check = new SnapshotsMatchChain();
        Snapshot good = new Snapshot(FOUNDER, 2, 3, "h3", "s3");
        accepts(check, good, new Snapshot(JOINER, 3, 3, "h3", "s3"));
        reports("earlier block", check, new Snapshot(FOUNDER, 3, 1, "h1", "s1"));
        reports("commit hash", check, new Snapshot(FOUNDER, 2, 2, "h3", "s2"));
        reports("differ", check, good, new Snapshot(JOINER, 3, 3, "h3", "other"));
    }

    @Test
    void acknowledgedPrivateDataMustBeKeptUnchanged() {
        Check check = new AcknowledgedDataIsKept();
        AcknowledgedDataIsKept.Deposit deposit = new AcknowledgedDataIsKept.Deposit("key", "value", 2);
        accepts(check, deposit, new AcknowledgedDataIsKept.Held(FOUNDER, Map.of("key", "value")));
        reports("another value", check, deposit, new AcknowledgedDataIsKept.Held(FOUNDER, Map.of("key", "other")));
        reports("is lost", check, deposit, new AcknowledgedDataIsKept.Lost(JOINER, deposit));
    }

    @Test
    void aBackupMustBeUsableAndHaveTheCommitHashOfItsHeight() {
        Check check = new BackupsMatchChain();
        accepts(check, new BackupsMatchChain.Backup(FOUNDER, 3, 4, "h3"));
        reports("lacks blocks", check, new BackupsMatchChain.Backup(FOUNDER, 4, 3, "h2"));
        reports("commit hash", check, new BackupsMatchChain.Backup(FOUNDER, 3, 4, "h2"));
        reports("unusable", check, new BackupsMatchChain.Unusable(FOUNDER, "a file is missing"));
    }

    @Test
    void aClientWithAnInvalidCertificateMustGetNothing() {
        Check check = new InvalidCertificatesAreRefused();
        accepts(check, new Lockout(FOUNDER, "expired", 3, 2, List.of()));
        reports("was served", check, new Lockout(FOUNDER, "expired", 3, 3, List.of()));
        reports("was served", check, new Lockout(FOUNDER, "revoked", 3, 2, List.of("Evaluate")));
    }

    @Test
    void peersMustNeitherExitNorLogBugs() {
        Check check = new PeersDoNotCrash();
        accepts(check, new Logged("founder", "java.io.IOException: File too large"));
        reports("logged a bug", check, new Logged("founder", "Caused by: java.lang.ArrayIndexOutOfBoundsException"));
        reports("code 3", check, new Exited("founder", 3));
    }
}
