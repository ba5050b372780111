package dev.grapevine.bank.pressure;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.bank.checks.Book;
import dev.grapevine.bank.contract.BankContract;
import dev.grapevine.bank.network.Call;
import dev.grapevine.bank.network.Client;
import dev.grapevine.bank.operations.StateQuery;
import dev.grapevine.proto.state.QueryResults;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.hyperledger.fabric.client.Commit;
import org.hyperledger.fabric.client.GatewayException;
import org.hyperledger.fabric.client.Status;
import org.hyperledger.fabric.client.Transaction;

/** The calls of the workload, each checked against the model. The keys stand on shelves, and a query asks for the keys of one shelf. */
final class Calls {
    private static final int KEYS_ON_SHELF = 5;
    private static final int MEGABYTE = 1_000_000;

    private final List<Slot> slots = new ArrayList<>();
    private final Outcomes outcomes;

    private interface Attempt {
        /** Makes the call, and returns what is wrong with its answer. */
        List<String> run() throws GatewayException, InvalidProtocolBufferException;
    }

    /** The first {@code heavy} shelves of each book have one large value. The first has the largest size, and the others up to half of it. */
    Calls(int shelves, int heavy, int largest, Outcomes outcomes, RandomGenerator random) {
        this.outcomes = outcomes;
        for (Book book : Book.values()) {
            for (int shelf = 0; shelf < shelves; shelf++) {
                int large = slots.isEmpty() ? largest : random.nextInt(largest / 10, largest / 2);
                for (int place = 0; place < KEYS_ON_SHELF; place++) {
                    slots.add(new Slot(book, shelf, "key" + slots.size(), place == 0 && shelf < heavy ? large : 0));
                }
            }
        }
    }

    List<Slot> slots() {
        return slots;
    }

    /** Makes one call, and returns whether it was answered. Every key must have been written before. */
    boolean any(Client client, RandomGenerator random) {
        Slot slot = slots.get(random.nextInt(slots.size()));
        int choice = random.nextInt(10);
        // Large values are rewritten less often, so that a long run fits on an ordinary disk.
        if (choice < 2 && (slot.filler == 0 || random.nextInt(5) == 0) && slot.writer.tryAcquire()) {
            try {
                return write(client, slot, random);
            } finally {
                slot.writer.release();
            }
        }
        return choice < 4 ? read(client, slot, random) : query(client, slot, choice < 7, random);
    }

    /** Returns one call of each kind on the largest value. Each returns whether it was answered. No other calls may run meanwhile. */
    List<BooleanSupplier> largest(Client client, RandomGenerator random) {
        Slot slot = slots.get(0);
        return List.of(
                () -> write(client, slot, random),
                () -> read(client, slot, random),
                () -> query(client, slot, true, random),
                () -> query(client, slot, false, random));
    }

    boolean write(Client client, Slot slot, RandomGenerator random) {
        Document document = Document.random(slot.key, slot.shelf, slot.filler, slot.nextVersion(), random);
        return attempt("write", () -> {
            Transaction transaction = client.endorse(Call.of(
                    BankContract.BANK, "fill", slot.book.name(), slot.key, document.template(), "" + slot.filler));
            slot.submit(document);
            Status status = await(client.submit(transaction));
            if (!status.isSuccessful()) {
                return List.of("the transaction is invalid: " + status.getCode());
            }
            slot.commit();
            return List.of();
        });
    }

    /** The key must not be written again while this transaction may still commit. */
    private Status await(Commit commit) throws GatewayException {
        while (true) {
            try {
                return commit.getStatus();
            } catch (GatewayException e) {
                if (e.getStatus().getCode() != io.grpc.Status.Code.RESOURCE_EXHAUSTED) {
                    throw e;
                }
                outcomes.failed("commit status", e);
                PressureRun.backOff();
            }
        }
    }

    /** Some proposals carry a large argument that the chaincode ignores. */
    private boolean read(Client client, Slot slot, RandomGenerator random) {
        String padding = "x".repeat(random.nextInt(5) == 0 ? MEGABYTE : 0);
        Slot.Version oldest = slot.committed();
        return attempt("read", () -> {
            String digest = BankContract.digest(
                    client.evaluate(Call.of(BankContract.BANK, "read", slot.book.name(), slot.key, padding)));
            return oldest.andLater().anyMatch(version -> version.digest.equals(digest))
                    ? List.of()
                    : List.of(slot.key + " has a stale or foreign value");
        });
    }

    private boolean query(Client client, Slot slot, boolean ofChaincode, RandomGenerator random) {
        Map<String, Slot.Version> before = slots.stream()
                .filter(other -> other.book == slot.book && other.shelf == slot.shelf)
                .collect(Collectors.toMap(other -> other.key, Slot::committed));
        Query query = Query.random(Objects.requireNonNull(slot.committed().document), random);
        int pageSize = random.nextInt(2, 2 * KEYS_ON_SHELF);
        return attempt(ofChaincode ? "chaincode query" : "system query", () -> {
            List<String> wrong = query.wrongKeys(
                    before,
                    ofChaincode ? askChaincode(client, slot.book, query) : askPeer(client, slot.book, query, pageSize));
            return wrong.isEmpty() ? List.of() : List.of("wrong results for " + wrong + " of " + query.json());
        });
    }

    private static List<Map.Entry<String, String>> askChaincode(Client client, Book book, Query query)
            throws GatewayException {
        return client.evaluate(Call.of(BankContract.BANK, "search", book.name(), query.json()))
                .toStringUtf8()
                .lines()
                .map(line -> line.split(" ", 2))
                .map(result -> Map.entry(result[0], result[1]))
                .toList();
    }

    private static List<Map.Entry<String, String>> askPeer(Client client, Book book, Query query, int pageSize)
            throws GatewayException, InvalidProtocolBufferException {
        List<Map.Entry<String, String>> results = new ArrayList<>();
        String bookmark = "";
        do {
            List<String> words = new ArrayList<>(
                    book == Book.PUBLIC
                            ? List.of("GetQueryResult", BankContract.BANK)
                            : List.of("GetPrivateDataQueryResult", BankContract.BANK, BankContract.COLLECTION));
            words.addAll(List.of(query.json(), Integer.toString(pageSize), bookmark));
            ByteString answer = client.evaluate(new Call(StateQuery.SYSTEM_CHAINCODE, words, List.of()));
            QueryResults page = QueryResults.parseFrom(answer);
            page.getKeysList()
                    .forEach(key -> results.add(Map.entry(key.getKey(), BankContract.digest(key.getValue()))));
            bookmark = page.getBookmark();
        } while (!bookmark.isEmpty());
        return results;
    }

    private boolean attempt(String kind, Attempt attempt) {
        try {
            List<String> faults = attempt.run();
            faults.forEach(fault -> outcomes.wrong(kind, fault));
            if (faults.isEmpty()) {
                outcomes.answered(kind);
            }
            return true;
        } catch (GatewayException | InvalidProtocolBufferException e) {
            outcomes.failed(kind, e);
            return false;
        }
    }
}
