package dev.grapevine.crypto.sign;

import com.google.protobuf.ByteString;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Provider;
import java.security.spec.ECGenParameterSpec;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The native providers on the class path. Each verifies faster than Bouncy Castle. */
final class NativeProviders {
    private static final Logger LOG = LoggerFactory.getLogger(NativeProviders.class);
    private static final Map<String, String> TYPES = new TreeMap<>(Map.of(
            "accp", "com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider",
            "conscrypt", "org.conscrypt.OpenSSLProvider"));

    private NativeProviders() {}

    private static final class Holder {
        private static final SignatureProvider FASTEST = TYPES.values().stream()
                .flatMap(type -> load(type).stream())
                .findFirst()
                .orElseGet(SignatureProvider::bouncyCastle);
    }

    static SignatureProvider named(String name) {
        return switch (name) {
            case "auto" -> Holder.FASTEST;
            case "bouncycastle" -> SignatureProvider.bouncyCastle();
            default -> {
                String type = TYPES.get(name);
                if (type == null) {
                    throw new IllegalArgumentException("unknown signature provider '" + name
                            + "'; use auto, bouncycastle or one of " + TYPES.keySet());
                }
                yield load(type)
                        .orElseThrow(() -> new IllegalArgumentException(
                                "the signature provider '" + name + "' needs " + type + " on the class path"));
            }
        };
    }

    private static Optional<SignatureProvider> load(String type) {
        try {
            Provider provider = Class.forName(type)
                    .asSubclass(Provider.class)
                    .getConstructor()
                    .newInstance();
            SignatureProvider signatures = SignatureProvider.of(provider);
            if (isRight(signatures, provider)) {
                return Optional.of(signatures);
            }
            LOG.warn("Signature provider failed its self-test and is not used: {}", type);
        } catch (ClassNotFoundException absent) {
            return Optional.empty();
        } catch (ReflectiveOperationException | GeneralSecurityException | RuntimeException | LinkageError e) {
            LOG.warn(
                    "Signature provider is on the class path but cannot be loaded: provider={} reason={}",
                    type,
                    e.toString());
        }
        return Optional.empty();
    }

    private static boolean isRight(SignatureProvider signatures, Provider provider) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC", provider);
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        KeyPair pair = generator.generateKeyPair();
        ByteString payload = ByteString.copyFromUtf8("grapevine");
        ByteString signature =
                signatures.signer(pair.getPrivate(), HashFamily.SHA2).sign(payload);
        return signatures.verifier(pair.getPublic(), HashFamily.SHA2).verify(signature, payload)
                && !signatures.verifier(pair.getPublic(), HashFamily.SHA2).verify(signature, signature);
    }
}
