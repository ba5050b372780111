package dev.grapevine.bank.overload;

import dev.grapevine.bank.checks.Book;
import dev.grapevine.bank.contract.BankContract;
import dev.grapevine.bank.network.Call;
import dev.grapevine.bank.network.Client;
import java.time.Duration;
import org.hyperledger.fabric.client.GatewayException;

/** A kind of call, and the number of clients that repeat it. */
enum Load {
    /** Each call keeps its first endorsement while it waits for the second. */
    WRITES_OF_TWO_ORGANISATIONS(150) {
        @Override
        void call(Client client, int bytes) throws GatewayException {
            var unused = client.endorse(write("shared", bytes), "Org1MSP", "Org2MSP");
        }
    },
    LARGE_SUBMISSIONS(12) {
        @Override
        void call(Client client, int bytes) throws GatewayException {
            var unused = client.submit(client.endorse(write("submitted", bytes), "Org1MSP"));
        }
    },
    LARGE_PROPOSALS(60) {
        @Override
        void call(Client client, int bytes) throws GatewayException {
            var unused = client.evaluate(read(BankContract.key(0), bytes / 2));
        }
    },
    LARGE_RESULTS(40) {
        @Override
        void call(Client client, int bytes) throws GatewayException {
            var unused = client.evaluate(read(STORED, 0));
        }
    },
    /** The transactions outlive these calls. */
    ABANDONED_PROPOSALS(4) {
        @Override
        void call(Client client, int bytes) {
            client.abandon(client.sign(read(BankContract.key(0), bytes / 2)).signed(), Duration.ofMillis(200));
        }
    };

    /** The key of the large value that is read. */
    static final String STORED = "stored";

    final int clients;

    Load(int clients) {
        this.clients = clients;
    }

    abstract void call(Client client, int bytes) throws GatewayException;

    static Call write(String key, int bytes) {
        return Call.of(
                BankContract.BANK, "fill", Book.PUBLIC.name(), key, BankContract.FILLER, Integer.toString(bytes));
    }

    static Call read(String key, int padding) {
        return Call.of(BankContract.BANK, "read", Book.PUBLIC.name(), key, "x".repeat(padding));
    }
}
