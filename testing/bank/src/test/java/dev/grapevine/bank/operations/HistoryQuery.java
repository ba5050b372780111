package dev.grapevine.bank.operations;

import dev.grapevine.bank.checks.HistoryFollowsFromChain;
import dev.grapevine.bank.contract.BankContract;
import dev.grapevine.bank.network.Call;
import dev.grapevine.bank.network.Peer;
import java.util.List;
import java.util.random.RandomGenerator;

/** Has the chaincode read the history of a public account. */
public final class HistoryQuery implements Operation {
    @Override
    public void run(Peer peer, RandomGenerator random) {
        int account = random.nextInt(Transfer.BUSY_ACCOUNTS);
        long minHeight = peer.height();
        String result = peer.client()
                .propose(Call.of(BankContract.BANK, "history", BankContract.key(account)))
                .join()
                .toStringUtf8();
        List<String> transactionIds = result.isEmpty() ? List.of() : List.of(result.split(" ", -1));
        long maxHeight = peer.network().orderer().height();
        peer.journal()
                .add(new HistoryFollowsFromChain.History(peer.id(), account, transactionIds, minHeight, maxHeight));
    }
}
