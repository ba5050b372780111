package dev.grapevine.bank.faults;

import dev.grapevine.bank.contract.BankContract;
import dev.grapevine.bank.network.Call;
import dev.grapevine.bank.network.Network;
import dev.grapevine.bank.network.Peer;
import dev.grapevine.bank.operations.StateQuery;
import dev.grapevine.node.Await;
import dev.grapevine.peer.StoppedPeer;
import java.util.random.RandomGenerator;

/** Rolls back or resets the first founder, since the commands refuse the pruned ledgers of the other peers. */
public final class Rollback implements Fault {
    @Override
    public void inject(Peer any, RandomGenerator random) throws Exception {
        Peer peer = any.network().keeper();
        synchronized (peer) {
            // The checks expect that a snapshot or a backup has every block that the peer has ever delivered.
            synchronized (peer.snapshots()) {
                synchronized (peer.backups()) {
                    rollBack(peer, random);
                }
            }
        }
    }

    private static void rollBack(Peer peer, RandomGenerator random) throws Exception {
        long block = random.nextLong(peer.height() - 1);
        StoppedPeer.Operation command = random.nextInt(4) == 0
                ? StoppedPeer::reset
                : stopped -> stopped.rollback(Network.CHANNEL.name(), block);
        peer.whileStopped(() -> peer.change(command));
        Call query = Call.of(StateQuery.SYSTEM_CHAINCODE, "GetState", BankContract.BANK, BankContract.key(0));
        Await.success(
                peer + " regaining its height",
                () -> peer.client().propose(query).join());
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
