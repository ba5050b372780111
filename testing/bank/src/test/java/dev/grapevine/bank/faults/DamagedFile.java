package dev.grapevine.bank.faults;

import dev.grapevine.bank.network.Network;
import dev.grapevine.bank.network.Peer;
import dev.grapevine.cli.client.AdminClient;
import dev.grapevine.ledger.FileDamage;
import dev.grapevine.node.Await;
import dev.grapevine.proto.admin.LedgerOperation;
import dev.grapevine.proto.admin.RepairRequest;
import dev.grapevine.proto.admin.RepairedLedger;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Damages one file of a ledger, lets the peer serve with it for a while, and has the peer repair it. The victim is the first founder, which
 * still has the genesis block.
 */
public final class DamagedFile implements Fault {
    @Override
    public void inject(Peer any, RandomGenerator random) throws Exception {
        Peer peer = any.network().keeper();
        synchronized (peer) {
            // A snapshot or a backup is checked against the blocks that the peer has ever delivered, which a lost WAL
            // takes away.
            synchronized (peer.snapshots()) {
                synchronized (peer.backups()) {
                    peer.whileStopped(() -> damage(peer, random));
                    Await.pause(Duration.ofMillis(random.nextInt(3000)));
                    Await.success("repairing " + peer, () -> repair(peer));
                }
            }
        }
    }

    private static void damage(Peer peer, RandomGenerator random) throws IOException {
        Path database = peer.dataDirectory().resolve("ledgers/" + Network.CHANNEL + "/chain");
        List<Path> kind = oneOf(List.copyOf(FileDamage.kindsIn(database).values()), random);
        Path file = oneOf(kind, random);
        FileDamage damage = oneOf(List.of(FileDamage.values()), random);
        damage.apply(file, random);
        System.out.println("bank: " + damage + " " + file);
    }

    private static <T> T oneOf(List<T> choices, RandomGenerator random) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static void repair(Peer peer) throws IOException {
        RepairedLedger ledger = new AdminClient(peer.admin())
                .operate(LedgerOperation.newBuilder().setRepair(RepairRequest.getDefaultInstance()), progress -> {})
                .getRepair()
                .getLedgers(0);
        if (!ledger.getFailure().isEmpty()) {
            throw new IOException(ledger.getFailure());
        }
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
