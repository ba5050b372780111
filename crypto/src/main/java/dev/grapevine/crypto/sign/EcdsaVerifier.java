package dev.grapevine.crypto.sign;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.PayloadVerifier;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.Provider;
import java.security.PublicKey;
import java.security.interfaces.ECPublicKey;
import java.util.function.BooleanSupplier;

/**
 * Checks the ECDSA signatures of one key: first their encoding and low S, then the equation. The provider decides about every signature that
 * the key's table does not prove valid.
 *
 * @param key the provider's form of the key
 */
record EcdsaVerifier(Verification verification, PublicKey key, BigInteger order, KeyTables.Key tables)
        implements PayloadVerifier {
    static EcdsaVerifier of(ECPublicKey key, Provider provider, Verification verification, KeyTables tables)
            throws GeneralSecurityException {
        return new EcdsaVerifier(
                verification, ProviderKeys.of(key, provider), key.getParams().getOrder(), tables.of(key));
    }

    @Override
    public boolean verify(ByteString der, ByteString payload) {
        return begin(new SignatureBatch(), der, payload).getAsBoolean();
    }

    @Override
    public boolean verifyDigest(ByteString der, ByteString digest) {
        return verification.takesDigest()
                && EcdsaSignature.parse(der)
                        .filter(signature ->
                                signature.isLowS(order) && verification.isGood(key, signature.toDer(der), digest))
                        .isPresent();
    }

    BooleanSupplier begin(SignatureBatch batch, ByteString der, ByteString payload) {
        EcdsaSignature signature = EcdsaSignature.parse(der).orElse(null);
        if (signature == null || !signature.isLowS(order)) {
            return () -> false;
        }
        Multiples table = verification.takesDigest() ? tables.table() : null;
        if (table == null) {
            return () -> verifyWithoutTable(signature.toDer(der), payload);
        }
        ByteString digest = verification.input(payload);
        BooleanSupplier proven = batch.attempt(tables, new TableCheck.Claim(table, signature, digest));
        return () -> proven.getAsBoolean() || verification.isGood(key, signature.toDer(der), digest);
    }

    private boolean verifyWithoutTable(ByteString der, ByteString payload) {
        boolean valid = verification.isGood(key, der, verification.input(payload));
        if (valid && verification.takesDigest()) {
            tables.noteSighting();
        }
        return valid;
    }
}
