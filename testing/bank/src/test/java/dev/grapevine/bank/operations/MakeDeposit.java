package dev.grapevine.bank.operations;

import dev.grapevine.bank.checks.AcknowledgedDataIsKept.Deposit;
import dev.grapevine.bank.contract.BankContract;
import dev.grapevine.bank.network.Call;
import dev.grapevine.bank.network.Peer;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.hyperledger.fabric.client.GatewayException;

/** Stores a private value that is never changed or purged. */
public final class MakeDeposit implements Operation {
    static final String PREFIX = "deposit-";

    @Override
    public void run(Peer peer, RandomGenerator random) throws GatewayException {
        Deposit unused = at(peer);
    }

    /** Has the peer's own organisation endorse a deposit, commits it, and records it in the journal. */
    public static Deposit at(Peer peer) throws GatewayException {
        String key = PREFIX + UUID.randomUUID();
        String value = UUID.randomUUID().toString();
        Call store = Call.of(BankContract.BANK, "store", key, value);
        long block = peer.client()
                .commit(peer.client().endorse(store, peer.organisation().mspId()));
        Deposit deposit = new Deposit(key, value, block);
        peer.journal().add(deposit);
        return deposit;
    }
}
