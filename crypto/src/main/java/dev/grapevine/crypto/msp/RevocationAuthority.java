package dev.grapevine.crypto.msp;

import static dev.grapevine.proto.RefusedException.require;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.cache.DigestCache;
import dev.grapevine.crypto.idemix.CredentialProof;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.crypto.sign.DerCursor;
import dev.grapevine.crypto.sign.EcdsaSignature;
import dev.grapevine.proto.RefusedException;
import dev.grapevine.proto.Verdict;
import java.util.List;

/** Signs the epochs of an Idemix MSP. Every release demands its key, but only strict ones verify anything with it. It is safe from any thread. */
final class RevocationAuthority {
    private final CertifiedKey key;
    private final long epoch;

    /** The good epochs with their signatures. All proofs of one credential have the same. */
    private final DigestCache<Boolean> signed = new DigestCache<>();

    /** @param epoch the only epoch that proofs may have, or 0 for any */
    RevocationAuthority(ByteString pem, long epoch) throws RefusedException {
        DerCursor der = new DerCursor(Pem.first(pem).map(Pem::content).orElse(ByteString.EMPTY));
        DistinguishedName nobody = new DistinguishedName(ByteString.EMPTY, List.of(), false);
        this.key = Verdict.of(() -> CertifiedKey.of(der.element(), nobody))
                .accepted()
                .filter(read -> read instanceof CertifiedKey.Ecdsa && der.isAtEnd())
                .orElseThrow(() ->
                        new RefusedException("malformed-msp", "the revocation key is not an ECDSA public key in PEM"));
        this.epoch = epoch;
    }

    void demandEpoch(CredentialProof proof) throws RefusedException {
        require(
                proof.epoch() >= 0 && (epoch == 0 || proof.epoch() == epoch),
                "invalid-proof",
                "the proof is for the epoch " + proof.epoch() + ", and the MSP has the epoch " + epoch);
        ByteString statement = proof.epochStatement();
        ByteString both = Sha256.of(statement).concat(proof.epochSignature());
        if (signed.get(both) == null) {
            require(
                    hasSigned(proof.epochSignature(), statement) && proof.hasCanonicalEpochKey(),
                    "invalid-proof",
                    "the MSP's revocation key has not signed a valid key for the proof's epoch");
            signed.put(both, true, 0);
        }
    }

    /** Bytes may follow the two numbers of the signature, but not its sequence. */
    private boolean hasSigned(ByteString signature, ByteString statement) {
        return Verdict.of(() -> new DerCursor(signature).element())
                .accepted()
                .filter(signature::equals)
                .flatMap(EcdsaSignature::parse)
                .filter(parsed -> SignatureAlgorithm.ECDSA_WITH_SHA256.verifies(key, parsed.toDer(), statement))
                .isPresent();
    }
}
