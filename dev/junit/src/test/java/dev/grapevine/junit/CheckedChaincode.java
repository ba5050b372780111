package dev.grapevine.junit;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.hyperledger.fabric.shim.Chaincode;
import org.hyperledger.fabric.shim.ChaincodeBase;
import org.hyperledger.fabric.shim.ChaincodeStub;
import org.hyperledger.fabric.shim.ResponseUtils;

/** A chaincode with bugs that two endorsers share, and with correct functions that resemble them. */
public final class CheckedChaincode extends ChaincodeBase {
    private final AtomicInteger orders = new AtomicInteger();
    private final AtomicInteger receipts = new AtomicInteger();
    private final AtomicInteger calls = new AtomicInteger();
    private final Map<String, String> cache = new ConcurrentHashMap<>();

    public static void main(String[] arguments) {
        new CheckedChaincode().start(arguments);
    }

    @Override
    public Chaincode.Response init(ChaincodeStub stub) {
        return ResponseUtils.newSuccessResponse();
    }

    @Override
    public Chaincode.Response invoke(ChaincodeStub stub) {
        String result = "";
        switch (stub.getFunction()) {
            case "counter" -> {
                result = "order" + orders.incrementAndGet();
                stub.putStringState(result, "tea");
            }
            case "counterAfterARead" ->
                stub.putStringState("receipt", stub.getStringState(stub.getTxId()) + receipts.incrementAndGet());
            case "cachedState" -> result = cache.computeIfAbsent("rate", stub::getStringState);
            case "date" ->
                stub.putStringState("day", LocalDate.ofEpochDay(daysSince(stub)).toString());
            case "clockInQuery" ->
                query(stub, LocalDate.ofEpochDay(daysSince(stub)).toString());
            case "clockInRange" ->
                stub.getStateByRange("due" + daysSince(stub), "due~").forEach(entry -> {});
            case "writeBeforeQuery" -> {
                stub.putStringState("first", "1");
                query(stub, "never");
            }
            case "twoEvents" -> {
                event(stub, "Paid", "1");
                event(stub, "Sent", "1");
                event(stub, "Sent", "1");
            }
            case "onlyOnce" -> require(isFirstCall(stub));
            case "libraryClock" -> stub.putStringState("time", Long.toString(secondsOfALibrary()));
            default -> runCorrect(stub);
        }
        return ResponseUtils.newSuccessResponse(result.getBytes(StandardCharsets.UTF_8));
    }

    private void runCorrect(ChaincodeStub stub) {
        switch (stub.getFunction()) {
            case "expiryFromTimestamp" ->
                stub.putStringState(
                        "expiry",
                        stub.getTxTimestamp().plus(Duration.ofDays(30)).toString());
            case "dateFromArgumentAndState" ->
                stub.putStringState("dates", stub.getStringState("dates") + stub.getParameters());
            case "timestampInQuery" -> query(stub, stub.getTxTimestamp().toString());
            case "keyFromId" -> {
                String key = stub.getTxId().substring(0, 8);
                stub.putStringState(key, stub.getStringState(key) + stub.getTxId());
            }
            case "cacheForTheTransaction" -> {
                cache.computeIfAbsent(stub.getTxId(), id -> stub.getStringState("total"));
                stub.putStringState("total", cache.merge(stub.getTxId(), "1", String::concat));
            }
            case "cachedComputation" ->
                stub.putStringState("twice", cache.computeIfAbsent("word", word -> word + word));
            case "clockAndCounterInTheLog" -> System.out.println(Instant.now() + " call " + calls.incrementAndGet());
            case "checkedTimestamp" -> require(isRecent(stub));
            // The count stands for a time limit that passes between a spare's two calls.
            case "timestampThatExpires" -> require(isRecent(stub) && isFirstCall(stub));
            case "refusalWithoutAnError" -> {
                if (isRecent(stub)) {
                    stub.putStringState("accepted", "yes");
                }
            }
            case "countedEvents" -> {
                event(stub, "All", "{count: 1, items: [tea]}");
                event(stub, "All", "{count: 2, items: [tea, milk]}");
            }
            case "collectedEvents" -> {
                event(stub, "All", "[1]");
                event(stub, "All", "[1,2]");
            }
            default -> throw new IllegalArgumentException(stub.getFunction());
        }
    }

    private boolean isFirstCall(ChaincodeStub stub) {
        return cache.put(stub.getFunction(), "called") == null;
    }

    private static boolean isRecent(ChaincodeStub stub) {
        return Duration.between(stub.getTxTimestamp(), Instant.now()).toHours() == 0;
    }

    private static void require(boolean condition) {
        if (!condition) {
            throw new IllegalArgumentException("the call is refused");
        }
    }

    /** Reads a clock that no probe sets back, as a library of a Go contract does. */
    private static long secondsOfALibrary() {
        try {
            return (Long) System.class.getMethod("currentTimeMillis").invoke(null) / 1_000;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Reads the clock in whole days since the client's argument, so that the endorsers agree even at midnight. */
    private static long daysSince(ChaincodeStub stub) {
        return Duration.between(Instant.parse(stub.getParameters().get(0)), Instant.now())
                .toDays();
    }

    private static void query(ChaincodeStub stub, String due) {
        stub.getQueryResult("{\"selector\": {\"due\": \"" + due + "\"}}").forEach(entry -> {});
    }

    private static void event(ChaincodeStub stub, String name, String payload) {
        stub.setEvent(name, payload.getBytes(StandardCharsets.UTF_8));
    }
}
