package dev.grapevine.crypto.sign;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import org.bouncycastle.jcajce.provider.asymmetric.ec.KeyPairGeneratorSpi;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BouncyCastleSignerTest {
    @ParameterizedTest
    @ValueSource(strings = {"secp224r1", "secp256r1", "secp384r1", "secp521r1"})
    void makesTheSameBytesAsTheProviderWithLowS(String curve) throws Exception {
        KeyPairGenerator generator = new KeyPairGeneratorSpi.EC();
        generator.initialize(new ECGenParameterSpec(curve));
        PrivateKey key = generator.generateKeyPair().getPrivate();
        BouncyCastleSigner signer = new BouncyCastleSigner(key);
        Signature provider = Signature.getInstance("SHA256withECDDSA", BouncyCastle.PROVIDER);
        provider.initSign(key);

        for (int size = 0; size < 200; size += 25) {
            provider.update(new byte[size]);
            EcdsaSignature expected =
                    EcdsaSignature.parse(ByteString.copyFrom(provider.sign())).orElseThrow();

            assertThat(signer.sign(ByteString.copyFrom(new byte[size])))
                    .isEqualTo(expected.withLowS(ProviderKeys.order(key).orElseThrow())
                            .toDer());
        }
    }
}
