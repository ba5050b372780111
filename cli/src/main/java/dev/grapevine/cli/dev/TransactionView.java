package dev.grapevine.cli.dev;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.cli.Json;
import dev.grapevine.crypto.generate.Enrollment;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.devnet.report.TransactionText;
import dev.grapevine.devnet.support.Outcomes;
import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.ledger.access.CommittedTransaction;
import dev.grapevine.ledger.access.TransactionReader;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.ledger.reason.ClientText;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.Sha256;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.hyperledger.fabric.protos.ledger.rwset.CollectionHashedReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.NsReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.HashedRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWrite;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWriteHash;
import org.jspecify.annotations.Nullable;

/** Describes a transaction for the web page, with the private data that one peer has of it. */
record TransactionView(CommittedTransaction transaction, ChannelLedger ledger) {
    private static final int LINES = 50;
    private static final int HASH_BYTES = 8;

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
                        .put("payload", PageText.value(event.payload())));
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
    private List<String> reads() {
        return transaction.reads().stream()
                .filter(read -> !read.chaincode().equals(DefinitionKeys.LIFECYCLE)
                        && !read.chaincode().equals("lscc"))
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
        List<String> lines = new ArrayList<>();
        for (NsReadWriteSet chaincode :
                TransactionReader.readWriteSet(transaction.envelope()).getNsRwsetList()) {
            for (CollectionHashedReadWriteSet collection : chaincode.getCollectionHashedRwsetList()) {
                String prefix = owner(chaincode.getNamespace()) + PageText.name(collection.getCollectionName()) + ": ";
                privateWrites(chaincode.getNamespace(), collection).forEach(line -> lines.add(prefix + line));
            }
        }
        return lines;
    }

    private List<String> privateWrites(String chaincode, CollectionHashedReadWriteSet collection) throws IOException {
        ByteString stored = Outcomes.await(
                        ledger.privateWriteSet(transaction.place(), chaincode, collection.getCollectionName()),
                        "the ledger")
                .orElse(ByteString.EMPTY);
        try {
            Map<ByteString, KVWrite> known = new HashMap<>();
            KVRWSet.parseFrom(stored)
                    .getWritesList()
                    .forEach(write -> known.put(Sha256.of(write.getKeyBytes()), write));
            return HashedRWSet.parseFrom(collection.getHashedRwset()).getHashedWritesList().stream()
                    .map(hashed -> privateWrite(hashed, known.get(hashed.getKeyHash())))
                    .toList();
        } catch (InvalidProtocolBufferException e) {
            return List.of("the write set is malformed");
        }
    }

    private static String privateWrite(KVWriteHash hashed, @Nullable KVWrite plain) {
        if (plain != null && !hashed.getIsPurge()) {
            return change(plain.getKey(), plain.getIsDelete(), plain.getValue());
        }
        ByteString hash = hashed.getKeyHash();
        return "the key with the hash " + Hex.of(hash.substring(0, Math.min(hash.size(), HASH_BYTES))) + "… "
                + (hashed.getIsPurge()
                        ? "(purged)"
                        : hashed.getIsDelete() ? "(deleted)" : "(this peer lacks the value)");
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
