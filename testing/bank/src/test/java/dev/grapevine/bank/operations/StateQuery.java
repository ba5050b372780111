package dev.grapevine.bank.operations;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.bank.checks.Book;
import dev.grapevine.bank.contract.BankContract;
import dev.grapevine.bank.network.Call;
import dev.grapevine.bank.network.Peer;
import dev.grapevine.proto.state.KeyStates;
import java.util.random.RandomGenerator;
import org.hyperledger.fabric.client.GatewayException;

/** Reads all balances through the gateway from the system chaincode {@code grapevine}, which the gateway's own peer answers. */
public final class StateQuery implements Operation {
    public static final String SYSTEM_CHAINCODE = "grapevine";

    private static final String START = BankContract.key(0);
    private static final String END = BankContract.key(Book.ACCOUNTS);

    @Override
    public void run(Peer peer, RandomGenerator random) throws GatewayException, InvalidProtocolBufferException {
        read(peer, Book.PUBLIC, "GetStateByRange", BankContract.BANK, START, END);
        read(peer, Book.PRIVATE, "GetPrivateDataByRange", BankContract.BANK, BankContract.COLLECTION, START, END);
    }

    private static void read(Peer peer, Book book, String... words)
            throws GatewayException, InvalidProtocolBufferException {
        long minHeight = peer.height();
        KeyStates accounts = KeyStates.parseFrom(peer.client().evaluate(Call.of(SYSTEM_CHAINCODE, words)));
        RangeSum.record(
                peer,
                book,
                SYSTEM_CHAINCODE,
                accounts.getKeysList().stream()
                        .map(account -> account.getValue().toStringUtf8()),
                minHeight);
    }
}
