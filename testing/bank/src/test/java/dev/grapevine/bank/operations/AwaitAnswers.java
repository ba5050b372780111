package dev.grapevine.bank.operations;

import dev.grapevine.bank.contract.BankContract;
import dev.grapevine.bank.network.Client;
import dev.grapevine.bank.network.Peer;
import java.util.concurrent.ExecutionException;
import java.util.random.RandomGenerator;

/** Succeeds once the peer has answered every request that its chaincodes have open. An unanswered request blocks a shim thread for good. */
public final class AwaitAnswers implements Operation {
    @Override
    public void run(Peer peer, RandomGenerator random) throws ExecutionException, InterruptedException {
        peer.chaincode(BankContract.BANK).awaitAnswers(Client.TIMEOUT);
        peer.chaincode(BankContract.TELLER).awaitAnswers(Client.TIMEOUT);
    }
}
