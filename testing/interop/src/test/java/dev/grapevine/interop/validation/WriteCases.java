package dev.grapevine.interop.validation;

import static dev.grapevine.interop.validation.Cases.ORG1;
import static dev.grapevine.interop.validation.Cases.ORG2;
import static dev.grapevine.interop.validation.Cases.collection;
import static dev.grapevine.interop.validation.Cases.shop;
import static dev.grapevine.interop.validation.Cases.signedBy;
import static dev.grapevine.interop.validation.Cases.text;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.Policies;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.state.Height;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataEntry;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataWrite;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataWriteHash;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWriteHash;

/** The effects of valid writes on values, metadata and expiry. */
record WriteCases(Cases cases) {

    void add() {
        metadata();
        repetitions();
        hashes();
        expiry();
    }

    private static ChaincodeChanges withoutMetadata(ChaincodeChanges changes, String key) {
        changes.keys().addMetadataWrites(KVMetadataWrite.newBuilder().setKey(key));
        return changes;
    }

    private void metadata() {
        cases.block(
                "writes keys with policies",
                shop().write("kept", "1").setPolicy("kept", ORG1),
                shop().write("removed", "1").setPolicy("removed", ORG1),
                shop().write("reborn", "1").setPolicy("reborn", ORG1));
        cases.block("a new value for a key with metadata", shop().write("kept", "2"));
        cases.block("removes only the metadata", withoutMetadata(shop(), "removed"));
        cases.block("deletes and writes a key with metadata", shop().delete("reborn"), shop().write("reborn", "2"));
        cases.block("metadata for a missing key", shop().setPolicy("missing", ORG1));
        cases.block("a value and then metadata", shop().write("late", "1"), shop().setPolicy("late", ORG1));
        cases.block("a deletion with metadata", shop().delete("removed").setPolicy("removed", ORG1));
        cases.block("an empty value", shop().write("reborn", ""));
        cases.snapshot();
    }

    private void repeat(String what, List<Integer> counts, BiConsumer<ChaincodeChanges, String> change) {
        ChaincodeChanges before = shop();
        ChaincodeChanges repeated = shop();
        for (int count : counts) {
            String key = what + count;
            before.write(key, "old").setPolicy(key, ORG1);
            for (int time = 0; time < count; time++) {
                change.accept(repeated, key);
                change.accept(repeated, "new " + key);
            }
        }
        cases.block("writes keys with policies", before);
        cases.block("repeats " + what + " " + counts + " times, for present and missing keys", repeated);
        cases.snapshot();
    }

    private void repetitions() {
        repeat("a write", List.of(2, 3, 4, 5, 8, 16, 17, 256, 257), (changes, key) -> changes.write(key, "new"));
        repeat("a deletion", List.of(2, 3), ChaincodeChanges::delete);
        repeat("a policy", List.of(2, 4, 8), (changes, key) -> changes.setPolicy(key, ORG2));
        repeat("a removal of metadata", List.of(2, 4), WriteCases::withoutMetadata);
        repeat(
                "a write and a deletion",
                List.of(1, 2),
                (changes, key) -> changes.write(key, "new").delete(key));
        cases.block(
                "a double write, which changes only metadata, and then metadata",
                shop().write("kept", "3").write("kept", "4"),
                shop().setPolicy("kept", ORG1));
    }

    static ChaincodeChanges withMetadata(ChaincodeChanges changes, String collection, String key, ByteString policy) {
        changes.hashes(collection)
                .addMetadataWrites(KVMetadataWriteHash.newBuilder()
                        .setKeyHash(Sha256.of(text(key)))
                        .addEntries(KVMetadataEntry.newBuilder()
                                .setName("VALIDATION_PARAMETER")
                                .setValue(policy)));
        return changes;
    }

    private void hashes() {
        cases.block(
                "writes private keys",
                shop().writePrivate("secret", "a", "1")
                        .writePrivate("secret", "b", "1")
                        .writePrivate("secret", "c", "1"));
        cases.block("the hash of an empty value", shop().writePrivate("secret", "a", ""));
        ChaincodeChanges purge = shop();
        purge.hashes("secret")
                .addHashedWrites(KVWriteHash.newBuilder()
                        .setKeyHash(Sha256.of(text("b")))
                        .setValueHash(text("1"))
                        .setIsPurge(true));
        cases.block("a purge that is no deletion", purge);
        cases.block("only metadata for a private key", withMetadata(shop(), "secret", "c", ORG1));
        cases.snapshot();
    }

    private void expiry() {
        cases.define(
                "fading",
                signedBy(ORG1),
                Policies.collections(
                                collection("short").setBlockToLive(2),
                                collection("long").setBlockToLive(Long.MIN_VALUE),
                                collection("overflowing").setBlockToLive(-2))
                        .toByteString());
        Supplier<ChaincodeChanges> fading = () -> ChaincodeChanges.of("fading");
        ChaincodeChanges all = fading.get().writePrivate("long", "key", "1").writePrivate("overflowing", "key", "1");
        List.of("untouched", "metadata", "deleted", "rewritten").forEach(key -> all.writePrivate("short", key, "1"));
        Height written = cases.next(0);
        cases.block("writes keys that live for two blocks", all);
        cases.block("renews a key by its metadata", withMetadata(fading.get(), "short", "metadata", ORG1));
        cases.block("deletes a key before it expires", fading.get().writePrivate("short", "deleted", ""));
        cases.block(
                "reads one key and writes another in the block of their expiry",
                fading.get().readPrivate("short", "untouched", written).writePrivate("short", "rewritten", "2"));
        cases.snapshot();
        cases.block(
                "reads an expired key with and without its version",
                fading.get().readPrivate("short", "untouched", written),
                fading.get().readPrivate("short", "untouched", null));
        cases.snapshot();
    }
}
