package dev.grapevine.crypto.sign;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.proto.PayloadSigner;
import java.io.IOException;
import java.math.BigInteger;
import java.security.InvalidKeyException;
import java.security.PrivateKey;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.HMacDSAKCalculator;
import org.bouncycastle.crypto.util.PrivateKeyFactory;

/** Signs as Bouncy Castle's SHA256withECDDSA does, but without its JCA adapter, which sets up all the curves that it knows for the first private key. */
final class BouncyCastleSigner implements PayloadSigner {
    private final ECPrivateKeyParameters key;

    BouncyCastleSigner(PrivateKey key) throws InvalidKeyException {
        try {
            this.key = (ECPrivateKeyParameters) PrivateKeyFactory.createKey(key.getEncoded());
        } catch (IOException | RuntimeException e) {
            throw new InvalidKeyException(e.getMessage(), e);
        }
    }

    @Override
    public ByteString sign(ByteString payload) {
        ECDSASigner signer = new ECDSASigner(new HMacDSAKCalculator(new SHA256Digest()));
        signer.init(true, key);
        BigInteger[] numbers = signer.generateSignature(Sha256.of(payload).toByteArray());
        return new EcdsaSignature(numbers[0], numbers[1])
                .withLowS(signer.getOrder())
                .toDer();
    }
}
