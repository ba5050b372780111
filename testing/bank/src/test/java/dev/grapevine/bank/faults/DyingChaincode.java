package dev.grapevine.bank.faults;

import dev.grapevine.bank.checks.Book;
import dev.grapevine.bank.contract.BankContract;
import dev.grapevine.bank.contract.ChaincodeService;
import dev.grapevine.bank.contract.Gate;
import dev.grapevine.bank.network.Call;
import dev.grapevine.bank.network.Peer;
import dev.grapevine.node.Await;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** Kills the calling or the called chaincode in the middle of a call between them, with a range query open, and starts it again. */
public final class DyingChaincode implements Fault {
    @Override
    public void inject(Peer peer, RandomGenerator random) {
        ChaincodeService victim = peer.chaincode(random.nextBoolean() ? BankContract.BANK : BankContract.TELLER);
        try (Gate gate = new Gate()) {
            gate.awaitArrivalOf(peer.client()
                    .propose(Call.balances(Book.PRIVATE, gate.name()).throughTeller()));
            victim.kill();
            Await.pause(Duration.ofMillis(random.nextInt(1500)));
        }
        Await.success("starting a chaincode of " + peer, victim::start);
    }

    @Override
    public boolean restarts() {
        return true;
    }
}
