package dev.grapevine.bank.contract;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import dev.grapevine.bank.checks.Book;
import dev.grapevine.bank.checks.HistoryFollowsFromChain;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32;
import org.hyperledger.fabric.shim.Chaincode;
import org.hyperledger.fabric.shim.ChaincodeStub;
import org.hyperledger.fabric.shim.ledger.KeyModification;
import org.hyperledger.fabric.shim.ledger.KeyValue;

/** The functions of the chaincodes. Both chaincodes run this code: {@link #BANK} has the accounts, and {@link #TELLER} only calls it. */
public final class BankContract {
    public static final String BANK = "bank";
    public static final String TELLER = "teller";
    public static final String COLLECTION = "vault";

    /** Stands for the filler in a value that {@link #fill} expands. */
    public static final String FILLER = "@";

    private final ChaincodeStub stub;

    BankContract(ChaincodeStub stub) {
        this.stub = stub;
    }

    /** The key of an account. Keys sort as the numbers do. */
    public static String key(int account) {
        return String.format(Locale.ROOT, "account%04d", account);
    }

    /** Makes a value large. A transaction whose chaincode does that carries the large value only once. */
    public static String fill(String template, int length) {
        return template.replace(FILLER, "x".repeat(length));
    }

    /** Returns what a search reports instead of a value. */
    public static String digest(ByteString value) {
        CRC32 checksum = new CRC32();
        checksum.update(value.toByteArray());
        return value.size() + ":" + checksum.getValue();
    }

    /** Runs the function that the proposal names, and returns its result. */
    String invoke() {
        List<String> arguments = stub.getParameters();
        stub.setEvent(stub.getFunction(), new byte[0]);
        return switch (stub.getFunction()) {
            case "open" -> open(Integer.parseInt(arguments.get(0)), Integer.parseInt(arguments.get(1)));
            case "transfer" ->
                transfer(
                        Book.valueOf(arguments.get(0)),
                        arguments.get(1),
                        arguments.get(2),
                        Long.parseLong(arguments.get(3)));
            case "balances" -> balances(Book.valueOf(arguments.get(0)), arguments.get(1));
            case "statements" -> statements(Book.valueOf(arguments.get(0)), arguments.get(1));
            case "history" -> history(arguments.get(0));
            case "read" -> read(Book.valueOf(arguments.get(0)), arguments.get(1));
            case "store" -> store(arguments.get(0), arguments.get(1));
            case "purge" -> purge(arguments.get(0));
            case "fill" -> {
                String value = fill(arguments.get(2), Integer.parseInt(arguments.get(3)));
                write(Book.valueOf(arguments.get(0)), arguments.get(1), value.getBytes(UTF_8));
                yield "";
            }
            case "search" -> search(Book.valueOf(arguments.get(0)), arguments.get(1));
            case "relay" -> relay(arguments);
            default -> throw new IllegalArgumentException("unknown function " + stub.getFunction());
        };
    }

    private String open(int first, int end) {
        for (Book book : Book.values()) {
            for (int account = first; account < end; account++) {
                write(book, key(account), Book.OPENING_BALANCE);
            }
        }
        return "";
    }

    /** Balances may become negative, so that a valid transfer always moves its whole amount. */
    private String transfer(Book book, String from, String to, long amount) {
        write(book, from, Long.parseLong(read(book, from)) - amount);
        write(book, to, Long.parseLong(read(book, to)) + amount);
        return "";
    }

    /** Reads all accounts with one range query, and waits at the gate between the peer's first and second batch of results. */
    private String balances(Book book, String gate) {
        Iterable<KeyValue> accounts = book == Book.PUBLIC
                ? stub.getStateByRange(key(0), key(Book.ACCOUNTS))
                : stub.getPrivateDataByRange(COLLECTION, key(0), key(Book.ACCOUNTS));
        Gate.pass(gate);
        List<String> balances = new ArrayList<>();
        accounts.forEach(account -> balances.add(account.getStringValue()));
        return String.join(" ", balances);
    }

    /**
     * As {@link #balances}, with a rich query that reads the statements in the order of their balances. A stale or missing index entry shows as
     * a balance too many or too few.
     */
    private String statements(Book book, String gate) {
        String query = "{\"selector\": {}, \"sort\": [{\"balance\": \"desc\"}]}";
        Iterable<KeyValue> statements = query(book, query);
        Gate.pass(gate);
        Map<String, String> balances = new TreeMap<>();
        statements.forEach(statement -> balances.merge(
                statement.getKey(),
                statement.getStringValue().replaceAll("[^-\\d]", ""),
                (one, other) -> one + " " + other));
        return String.join(" ", balances.values());
    }

    private Iterable<KeyValue> query(Book book, String query) {
        return book == Book.PUBLIC ? stub.getQueryResult(query) : stub.getPrivateDataQueryResult(COLLECTION, query);
    }

    /** Returns a line for each result of a rich query, with its key and the digest of its value. */
    private String search(Book book, String query) {
        List<String> lines = new ArrayList<>();
        query(book, query)
                .forEach(found -> lines.add(found.getKey() + " " + digest(ByteString.copyFrom(found.getValue()))));
        return String.join("\n", lines);
    }

    private String history(String key) {
        List<String> transactionIds = new ArrayList<>();
        Iterator<KeyModification> changes = stub.getHistoryForKey(key).iterator();
        while (transactionIds.size() < HistoryFollowsFromChain.LIMIT && changes.hasNext()) {
            transactionIds.add(changes.next().getTxId());
        }
        return String.join(" ", transactionIds);
    }

    private String store(String key, String value) {
        stub.putPrivateData(COLLECTION, key, value);
        return "";
    }

    private String purge(String key) {
        stub.purgePrivateData(COLLECTION, key);
        return "";
    }

    private String relay(List<String> call) {
        Chaincode.Response response = stub.invokeChaincodeWithStringArgs(BANK, call);
        if (response.getStatus() != Chaincode.Response.Status.SUCCESS) {
            throw new IllegalStateException("the called chaincode has failed: " + response.getMessage());
        }
        return response.getStringPayload();
    }

    private String read(Book book, String key) {
        return book == Book.PUBLIC ? stub.getStringState(key) : stub.getPrivateDataUTF8(COLLECTION, key);
    }

    /** Each account has a statement, which is its balance as a document. */
    private void write(Book book, String key, long balance) {
        write(book, key, Long.toString(balance).getBytes(UTF_8));
        write(book, "statement of " + key, ("{\"balance\":" + balance + "}").getBytes(UTF_8));
    }

    private void write(Book book, String key, byte[] value) {
        if (book == Book.PUBLIC) {
            stub.putState(key, value);
        } else {
            stub.putPrivateData(COLLECTION, key, value);
        }
    }
}
