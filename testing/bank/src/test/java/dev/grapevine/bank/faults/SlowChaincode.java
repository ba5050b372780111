package dev.grapevine.bank.faults;

import dev.grapevine.bank.contract.BankContract;
import dev.grapevine.bank.contract.ChaincodeService;
import dev.grapevine.bank.network.Peer;
import dev.grapevine.node.Await;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** Delays every transaction of the bank chaincode for a while, so that simulations span several commits. */
public final class SlowChaincode implements Fault {
    @Override
    public void inject(Peer peer, RandomGenerator random) {
        ChaincodeService bank = peer.chaincode(BankContract.BANK);
        bank.delay(Duration.ofMillis(random.nextInt(100, 1500)));
        try {
            Await.pause(Duration.ofMillis(random.nextInt(1000, 3000)));
        } finally {
            bank.delay(Duration.ZERO);
        }
    }
}
