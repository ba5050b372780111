package dev.grapevine.bank;

import dev.grapevine.bank.checks.AcknowledgedDataIsKept;
import dev.grapevine.bank.checks.BackupsMatchChain;
import dev.grapevine.bank.checks.BalancesFollowFromChain;
import dev.grapevine.bank.checks.Book;
import dev.grapevine.bank.checks.Check;
import dev.grapevine.bank.checks.CommitsAreKept;
import dev.grapevine.bank.checks.EventsArriveOnce;
import dev.grapevine.bank.checks.HistoryFollowsFromChain;
import dev.grapevine.bank.checks.InvalidCertificatesAreRefused;
import dev.grapevine.bank.checks.PeersAgree;
import dev.grapevine.bank.checks.PeersDoNotCrash;
import dev.grapevine.bank.checks.PurgedDataStaysGone;
import dev.grapevine.bank.checks.SnapshotsMatchChain;
import dev.grapevine.bank.checks.SumsAreInvariant;
import dev.grapevine.bank.contract.BankContract;
import dev.grapevine.bank.faults.Burst;
import dev.grapevine.bank.faults.ClosedHsmSessions;
import dev.grapevine.bank.faults.ConfigurationUpdate;
import dev.grapevine.bank.faults.DamagedFile;
import dev.grapevine.bank.faults.DyingChaincode;
import dev.grapevine.bank.faults.ExpiringClientCertificate;
import dev.grapevine.bank.faults.ExpiringPeerCertificate;
import dev.grapevine.bank.faults.Fault;
import dev.grapevine.bank.faults.FullDisk;
import dev.grapevine.bank.faults.JoinFromSnapshot;
import dev.grapevine.bank.faults.KilledLaunchedChaincode;
import dev.grapevine.bank.faults.KilledPeer;
import dev.grapevine.bank.faults.LaggingPeer;
import dev.grapevine.bank.faults.RepeatedTakeover;
import dev.grapevine.bank.faults.RestoreFromBackup;
import dev.grapevine.bank.faults.Rollback;
import dev.grapevine.bank.faults.SlowChaincode;
import dev.grapevine.bank.faults.Takeover;
import dev.grapevine.bank.faults.Timeouts;
import dev.grapevine.bank.operations.AuditDeposits;
import dev.grapevine.bank.operations.AwaitAnswers;
import dev.grapevine.bank.operations.AwaitEvent;
import dev.grapevine.bank.operations.CallBetweenChaincodes;
import dev.grapevine.bank.operations.Discover;
import dev.grapevine.bank.operations.HealthCheck;
import dev.grapevine.bank.operations.HistoryQuery;
import dev.grapevine.bank.operations.MakeDeposit;
import dev.grapevine.bank.operations.Operation;
import dev.grapevine.bank.operations.Prune;
import dev.grapevine.bank.operations.Purge;
import dev.grapevine.bank.operations.RangeSum;
import dev.grapevine.bank.operations.Resubmit;
import dev.grapevine.bank.operations.RichQuerySum;
import dev.grapevine.bank.operations.StateQuery;
import dev.grapevine.bank.operations.TakeBackup;
import dev.grapevine.bank.operations.TakeSnapshot;
import dev.grapevine.bank.operations.Transfer;
import java.util.List;

/** Everything that the bank test does and checks. A new feature adds its operation, fault or check here. */
final class Catalogue {
    /** @param weight how often the workload chooses the operation, relative to the others; with 0 it runs only after each round of faults */
    record Weighted(int weight, Operation operation) {}

    private Catalogue() {}

    static List<Weighted> operations() {
        return List.of(
                new Weighted(10, new Transfer(Book.PUBLIC)),
                new Weighted(10, new Transfer(Book.PRIVATE)),
                new Weighted(3, new RangeSum(Book.PUBLIC)),
                new Weighted(3, new RangeSum(Book.PRIVATE)),
                new Weighted(2, new RichQuerySum(Book.PUBLIC)),
                new Weighted(2, new RichQuerySum(Book.PRIVATE)),
                new Weighted(4, new CallBetweenChaincodes()),
                new Weighted(3, new StateQuery()),
                new Weighted(3, new HistoryQuery()),
                new Weighted(2, new Purge()),
                new Weighted(1, new MakeDeposit()),
                new Weighted(2, new Resubmit()),
                new Weighted(1, new TakeSnapshot()),
                new Weighted(1, new TakeBackup()),
                new Weighted(1, new Prune()),
                new Weighted(1, new Discover()),
                new Weighted(0, new AuditDeposits()),
                new Weighted(0, new AwaitEvent()),
                new Weighted(0, new AwaitAnswers()),
                new Weighted(0, new HealthCheck()));
    }

    static List<Fault> faults() {
        return List.of(
                new FullDisk(),
                new KilledPeer(),
                new SlowChaincode(),
                new DyingChaincode(),
                new KilledLaunchedChaincode(),
                new Timeouts(),
                new Burst(),
                new ClosedHsmSessions(),
                new ConfigurationUpdate(),
                new ExpiringClientCertificate(),
                new ExpiringPeerCertificate(),
                new LaggingPeer(),
                new Rollback(),
                new DamagedFile(),
                new Takeover(),
                new RepeatedTakeover(),
                new JoinFromSnapshot(),
                new RestoreFromBackup());
    }

    static List<Check> checks() {
        return List.of(
                new SumsAreInvariant(),
                new BalancesFollowFromChain(),
                new CommitsAreKept(),
                new PeersAgree(),
                new EventsArriveOnce(BankContract.BANK),
                new HistoryFollowsFromChain(),
                new PurgedDataStaysGone(),
                new AcknowledgedDataIsKept(),
                new SnapshotsMatchChain(),
                new BackupsMatchChain(),
                new InvalidCertificatesAreRefused(),
                new PeersDoNotCrash());
    }
}
