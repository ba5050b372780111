package dev.grapevine.bank.operations;

import dev.grapevine.bank.checks.AcknowledgedDataIsKept;
import dev.grapevine.bank.checks.AcknowledgedDataIsKept.Deposit;
import dev.grapevine.bank.contract.BankContract;
import dev.grapevine.bank.network.Network;
import dev.grapevine.bank.network.Peer;
import dev.grapevine.cli.client.StateClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** Fails while a peer lacks a deposit of the blocks that it has. A deposit that every peer has lost therefore ends the run. */
public final class AuditDeposits implements Operation {
    @Override
    public void run(Peer peer, RandomGenerator random) {
        long minHeight = peer.height();
        Map<String, String> held = heldBy(peer);
        List<Deposit> missing = peer.journal().all(Deposit.class).stream()
                .filter(deposit -> deposit.block() < minHeight && !held.containsKey(deposit.key()))
                .toList();
        if (!missing.isEmpty()) {
            throw new IllegalStateException(peer + " lacks acknowledged private data: " + missing);
        }
        peer.journal().add(new AcknowledgedDataIsKept.Held(peer.id(), held));
    }

    /** The deposits whose values this very peer has. */
    public static Map<String, String> heldBy(Peer peer) {
        Map<String, String> values = new HashMap<>();
        new StateClient(peer.admin(), Network.CHANNEL.name(), BankContract.BANK)
                .list(BankContract.COLLECTION, MakeDeposit.PREFIX, MakeDeposit.PREFIX + "~")
                .forEachRemaining(key -> values.put(key.getKey(), key.getValue().toStringUtf8()));
        return values;
    }
}
