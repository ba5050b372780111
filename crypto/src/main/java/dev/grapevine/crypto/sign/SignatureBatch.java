package dev.grapevine.crypto.sign;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.PayloadVerifier;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Verifies signatures that are at hand together, which is faster than one after the other if their keys are {@linkplain KeyTables busy}. Each
 * signature gets the same verdict as alone. A batch never waits for more signatures, and belongs to one thread.
 */
public final class SignatureBatch {
    /** More signatures would gain little from sharing inversions, and their terms would no longer fit the CPU's cache. */
    private static final int TOGETHER = 16;

    private final List<Attempt> waiting = new ArrayList<>();

    private final class Attempt implements BooleanSupplier {
        final KeyTables.Key key;
        final TableCheck.Claim claim;
        boolean made;
        boolean proven;

        Attempt(KeyTables.Key key, TableCheck.Claim claim) {
            this.key = key;
            this.claim = claim;
        }

        @Override
        public boolean getAsBoolean() {
            if (!made) {
                attemptAll();
            }
            return proven;
        }
    }

    /** Adds a signature, and returns its verdict. Add all signatures before you ask for the first verdict, and ask for each at most once. */
    public BooleanSupplier add(PayloadVerifier verifier, ByteString signature, ByteString payload) {
        return verifier instanceof EcdsaVerifier ecdsa
                ? ecdsa.begin(this, signature, payload)
                : () -> verifier.verify(signature, payload);
    }

    /** The result says whether the tables prove the claim. */
    BooleanSupplier attempt(KeyTables.Key key, TableCheck.Claim claim) {
        Attempt attempt = new Attempt(key, claim);
        waiting.add(attempt);
        if (waiting.size() == TOGETHER) {
            attemptAll();
        }
        return attempt;
    }

    private void attemptAll() {
        List<TableCheck.Claim> claims = new ArrayList<>(waiting.size());
        waiting.forEach(attempt -> claims.add(attempt.claim));
        boolean[] proven = TableCheck.prove(KeyTables.generator(), claims);
        for (int index = 0; index < proven.length; index++) {
            Attempt attempt = waiting.get(index);
            attempt.made = true;
            attempt.proven = proven[index];
            attempt.key.noteAttempt(attempt.proven);
        }
        waiting.clear();
    }
}
