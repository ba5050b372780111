package dev.grapevine.bank.faults;

import dev.grapevine.bank.checks.Book;
import dev.grapevine.bank.contract.BankContract;
import dev.grapevine.bank.contract.Gate;
import dev.grapevine.bank.network.Call;
import dev.grapevine.bank.network.Peer;
import java.util.random.RandomGenerator;

/** Kills the process of the chaincode that the peer has launched, in the middle of a call. Only the peer starts it again. */
public final class KilledLaunchedChaincode implements Fault {
    @Override
    public void inject(Peer peer, RandomGenerator random) {
        try (Gate gate = new Gate()) {
            gate.awaitArrivalOf(peer.client()
                    .propose(Call.balances(Book.PRIVATE, gate.name()).throughTeller()));
            peer.chaincode(BankContract.TELLER).killProcess();
        }
    }

    @Override
    public boolean restarts() {
        return true;
    }
}
