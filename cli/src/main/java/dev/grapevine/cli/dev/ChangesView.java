package dev.grapevine.cli.dev;

import static dev.grapevine.cli.dev.PageQuery.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.cli.console.Json;
import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.ledger.access.CommittedTransaction;
import dev.grapevine.ledger.access.KeyWrite;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.proto.Hex;
import java.io.IOException;
import java.util.Optional;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVReadHash;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWrite;

/** Lists the keys that a transaction writes, each with its value before and after. */
record ChangesView(CommittedTransaction transaction, ChannelLedger ledger) {
    private static final String NEW_KEY = "did not exist";

    void addTo(ObjectNode json) throws IOException {
        ArrayNode changes = json.putArray("changes");
        for (KeyWrite write : transaction.writes()) {
            changes.add(change(write));
        }
        try {
            for (PrivateWrite write : PrivateWrite.allOf(transaction, ledger)) {
                changes.add(change(write));
            }
        } catch (InvalidProtocolBufferException malformed) {
            // Such a transaction is invalid, and its explanation names the cause.
        }
    }

    private ObjectNode change(KeyWrite write) throws IOException {
        ObjectNode json = Json.object().put("chaincode", write.chaincode()).put("key", write.key());
        json.set(
                "before",
                await(ledger.historyBefore(write.chaincode(), write.key(), transaction.place(), 1)).stream()
                        .filter(earlier -> !earlier.isDeletion())
                        .map(earlier -> PageText.exact(earlier.value()))
                        .findFirst()
                        .orElseGet(() -> PageText.absent(NEW_KEY)));
        return json.set("after", write.isDeletion() ? PageText.absent("deleted") : PageText.exact(write.value()));
    }

    private ObjectNode change(PrivateWrite write) throws IOException {
        ObjectNode json = Json.object()
                .put("chaincode", write.chaincode())
                .put("collection", write.collection())
                .put("keyHash", Hex.of(write.hashed().getKeyHash()));
        write.plain().ifPresent(plain -> json.put("key", plain.getKey()));
        json.set("before", before(write));
        return json.set("after", valueOf(write.plain(), write.absence()));
    }

    /** Private keys have no history, so only the version that the transaction has read leads to the old value. */
    private JsonNode before(PrivateWrite write) throws IOException {
        if (write.read().isEmpty()) {
            return PageText.absent("unknown, because the transaction has not read this private key");
        }
        KVReadHash read = write.read().get();
        if (!read.hasVersion()) {
            return PageText.absent(NEW_KEY);
        }
        Height version =
                new Height(read.getVersion().getBlockNum(), read.getVersion().getTxNum());
        return valueOf(write.at(version, ledger), "this peer lacks the value");
    }

    private static JsonNode valueOf(Optional<KVWrite> write, String absence) {
        return write.filter(plain -> !plain.getIsDelete())
                .map(plain -> PageText.exact(plain.getValue()))
                .orElseGet(() -> PageText.absent(absence));
    }
}
