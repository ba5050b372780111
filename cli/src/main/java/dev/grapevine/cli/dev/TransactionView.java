package dev.grapevine.cli.dev;

import static dev.grapevine.cli.dev.PageQuery.await;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.cli.console.Json;
import dev.grapevine.crypto.generate.Enrollment;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.devnet.report.TransactionText;
import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.ledger.access.CommittedTransaction;
import dev.grapevine.ledger.access.KeyRead;
import dev.grapevine.ledger.access.TransactionReader;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.ledger.reason.ClientText;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.proto.Hex;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** Describes a transaction for the web page, with the private data that one peer has of it. */
record TransactionView(CommittedTransaction transaction, ChannelLedger ledger) {
    private static final int LINES = 50;
    private static final int HASH_BYTES = 8;
    private static final int LISTED_PAYLOAD_BYTES = 64 << 10;

    /** Returns the summary for a list of blocks. */
    ObjectNode json() throws IOException {
        TransactionText text = new TransactionText(transaction);
        ObjectNode json = Json.object()
                .put("position", transaction.place().toString())
                .put("id", PageText.name(transaction.id()))
                .put("time", PageText.time(transaction.timestamp()))
                .put("creator", PageText.name(caller()))
                .put("code", transaction.code().name())
                .put("call", text.call())
                .put("result", text.result())
                .put("explanation", text.explanation(ledger))
                .put("reads", lines(reads()))
                .put("writes", lines(writes()))
                .put("privateWrites", lines(privateWrites()));
        transaction
                .event()
                .filter(event -> transaction.isValid())
                .ifPresent(event -> json.putObject("event")
                        .put("chaincode", PageText.name(event.chaincode()))
                        .put("name", PageText.name(event.name()))
                        .put("payload", PageText.value(event.payload()))
                        .set(
                                "exactPayload",
                                event.payload().size() > LISTED_PAYLOAD_BYTES
                                        ? PageText.absent("open the transaction to see this large payload")
                                        : PageText.exact(event.payload())));
        return json;
    }

    /** Returns the summary together with all arguments, reads and changes, of which nothing is cut off. */
    ObjectNode details() throws IOException {
        ObjectNode json = json().put("chaincode", transaction.chaincode());
        await(ledger.block(transaction.place().block()))
                .ifPresent(block -> json.put("blockHash", Hex.of(block.hash())));
        json.putArray("arguments")
                .addAll(transaction.arguments().stream()
                        .skip(1)
                        .map(PageText::exact)
                        .toList());
        json.set("exactResult", PageText.exact(TransactionReader.result(transaction.envelope())));
        transaction
                .event()
                .filter(event -> transaction.isValid())
                .ifPresent(
                        event -> json.withObjectProperty("event").set("exactPayload", PageText.exact(event.payload())));
        ArrayNode reads = json.putArray("readKeys");
        contractReads()
                .forEach(read -> reads.addObject()
                        .put("chaincode", read.chaincode())
                        .put("key", read.key())
                        .put("version", read.version().map(Height::toString).orElse("")));
        new ChangesView(transaction, ledger).addTo(json);
        return json;
    }

    /** Returns the common name of the caller's certificate and its MSP ID. */
    private String caller() {
        String mspId = transaction.creator().organisation();
        try {
            PemText pem = new PemText(
                    "the caller", ByteString.copyFromUtf8(transaction.creator().certificate()));
            String name = Enrollment.idOf(pem.certificates().get(0));
            return name.isEmpty() ? mspId : name + " of " + mspId;
        } catch (IllegalArgumentException noCertificate) {
            return mspId;
        }
    }

    /** The peer reads a contract's definition for every call, which says nothing about the contract. */
    private Stream<KeyRead> contractReads() {
        return transaction.reads().stream()
                .filter(read -> !read.chaincode().equals(DefinitionKeys.LIFECYCLE)
                        && !read.chaincode().equals("lscc"));
    }

    private List<String> reads() {
        return contractReads()
                .map(read -> owner(read.chaincode())
                        + PageText.name(read.key())
                        + read.version()
                                .map(version -> " at version " + version)
                                .orElse(" (absent)"))
                .toList();
    }

    private List<String> writes() {
        return transaction.writes().stream()
                .map(write -> owner(write.chaincode()) + change(write.key(), write.isDeletion(), write.value()))
                .toList();
    }

    private List<String> privateWrites() throws IOException {
        try {
            return PrivateWrite.allOf(transaction, ledger).stream()
                    .map(write ->
                            owner(write.chaincode()) + PageText.name(write.collection()) + ": " + privateWrite(write))
                    .toList();
        } catch (InvalidProtocolBufferException e) {
            return List.of("the write set is malformed");
        }
    }

    private static String privateWrite(PrivateWrite write) {
        ByteString hash = write.hashed().getKeyHash();
        return write.plain()
                .map(plain -> change(plain.getKey(), plain.getIsDelete(), plain.getValue()))
                .orElseGet(() -> "the key with the hash " + Hex.of(hash.substring(0, Math.min(hash.size(), HASH_BYTES)))
                        + "… (" + write.absence() + ")");
    }

    private static String change(String key, boolean deleted, ByteString value) {
        return PageText.name(key) + (deleted ? " (deleted)" : " = " + ClientText.value(value));
    }

    /** Names the chaincode of a key unless it is the called one. */
    private String owner(String chaincode) {
        return chaincode.equals(transaction.chaincode()) ? "" : PageText.name(chaincode) + ": ";
    }

    private static String lines(List<String> lines) {
        return String.join("\n", lines.subList(0, Math.min(lines.size(), LINES)))
                + (lines.size() > LINES ? "\n… and " + (lines.size() - LINES) + " more" : "");
    }
}
