package dev.grapevine.bank.faults;

import dev.grapevine.bank.checks.AcknowledgedDataIsKept;
import dev.grapevine.bank.checks.AcknowledgedDataIsKept.Deposit;
import dev.grapevine.bank.network.Peer;
import dev.grapevine.bank.operations.AuditDeposits;
import dev.grapevine.bank.operations.MakeDeposit;
import dev.grapevine.node.Await;
import java.time.Duration;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Keeps the second founder behind for longer than its transient store retains private data, while it acknowledges pushes. It then catches up
 * while the endorser is down, and so must have kept its own copy.
 */
public final class LaggingPeer implements Fault {
    private static final int RETENTION = 10;
    private static final String RETENTION_KEY = "CORE_PEER_GOSSIP_PVTDATA_TRANSIENTSTOREMAXBLOCKRETENTION";

    /** The peer asks no orderer, and every answer to its state requests comes too late. */
    private static final Map<String, String> WITHOUT_BLOCKS = Map.of(
            RETENTION_KEY,
            Integer.toString(RETENTION),
            "CORE_PEER_GOSSIP_ORGLEADER",
            "false",
            "CORE_PEER_GOSSIP_STATE_ORDERERFALLBACK",
            "false",
            "CORE_PEER_GOSSIP_STATE_RESPONSETIMEOUT",
            "1us");

    /** The push may have gone to a third peer, which another fault keeps down for a while. */
    private static final Duration LONGEST_PULL = Duration.ofMinutes(1);

    @Override
    public void inject(Peer any, RandomGenerator random) throws Exception {
        Peer endorser = any.network().keeper();
        Peer lagging = any.network().peers().get(1);
        synchronized (endorser) {
            synchronized (lagging) {
                try {
                    lagging.restartWith(WITHOUT_BLOCKS);
                    Deposit deposit = depositFarAhead(endorser);
                    endorser.whileStopped(() -> catchUp(lagging, deposit));
                } finally {
                    lagging.restartWith(Map.of());
                }
            }
        }
    }

    private static Deposit depositFarAhead(Peer endorser) {
        long far = endorser.network().orderer().height() + 3 * RETENTION;
        Deposit deposit;
        do {
            deposit = Await.result("a deposit at " + endorser, () -> MakeDeposit.at(endorser));
        } while (deposit.block() < far);
        return deposit;
    }

    private static void catchUp(Peer peer, Deposit deposit) {
        long behind = deposit.block() + 1 - peer.height();
        System.out.println("bank: " + peer + " is " + behind + " blocks behind the last deposit");
        peer.restartWith(Map.of(RETENTION_KEY, Integer.toString(RETENTION)));
        Await.until(peer + " has caught up", () -> peer.height() > deposit.block());
        if (!Await.within(LONGEST_PULL, () -> held(peer).containsKey(deposit.key()))) {
            peer.journal().add(new AcknowledgedDataIsKept.Lost(peer.id(), deposit));
        }
    }

    private static Map<String, String> held(Peer peer) {
        return Await.result("reading the deposits of " + peer, () -> AuditDeposits.heldBy(peer));
    }

    @Override
    public boolean restarts() {
        return true;
    }

    @Override
    public boolean isAvailable() {
        return Fault.isLongRun();
    }
}
