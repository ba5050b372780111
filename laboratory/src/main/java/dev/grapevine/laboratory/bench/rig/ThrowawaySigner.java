package dev.grapevine.laboratory.bench.rig;

import com.google.common.base.Supplier;
import com.google.common.base.Suppliers;
import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.cli.console.Input;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.crypto.pem.PemKey;
import dev.grapevine.crypto.sign.EcdsaSignature;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import java.math.BigInteger;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.interfaces.ECPrivateKey;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x9.X9ECParameters;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;
import org.bouncycastle.util.BigIntegers;

/**
 * Signs with P-256 and a pool of precomputed nonces, so that a signature costs little more than its hash. A verifier has the usual work, and
 * different payloads get different signatures. <b>Two signatures with the same nonce reveal the key</b>, so it must be a benchmark's own.
 */
public final class ThrowawaySigner implements SigningIdentity {
    private static final X9ECParameters CURVE = CustomNamedCurves.getByName("secp256r1");
    private static final BigInteger ORDER = CURVE.getN();
    private static final SecureRandom RANDOM = new SecureRandom();

    /** With this many, a nonce seldom recurs within the 64 KiB in which LZ4 would find it. */
    private static final List<Supplier<Nonce>> NONCES = Stream.<Supplier<Nonce>>generate(
                    () -> Suppliers.memoize(Nonce::random))
            .limit(1024)
            .toList();

    private final SigningIdentity identity;
    private final BigInteger key;

    private record Nonce(BigInteger r, BigInteger inverse) {
        static Nonce random() {
            BigInteger k = BigIntegers.createRandomInRange(BigInteger.ONE, ORDER.subtract(BigInteger.ONE), RANDOM);
            BigInteger x = new FixedPointCombMultiplier()
                    .multiply(CURVE.getG(), k)
                    .normalize()
                    .getAffineXCoord()
                    .toBigInteger();
            return new Nonce(x.mod(ORDER), k.modInverse(ORDER));
        }
    }

    ThrowawaySigner(SigningIdentity identity, PrivateKey key) {
        this.identity = identity;
        this.key = ((ECPrivateKey) key).getS();
    }

    public static ThrowawaySigner of(MemberFiles member) {
        PemKey key = Pem.first(Input.read(member.key())).flatMap(PemKey::of).orElseThrow();
        return new ThrowawaySigner(member.identity(), key.key());
    }

    /** Within a process, a payload always gets the same signature. */
    @Override
    public ByteString sign(ByteString payload) {
        BigInteger hash = new BigInteger(1, Sha256.of(payload).toByteArray());
        Nonce nonce = NONCES.get(Math.floorMod(hash.intValue(), NONCES.size())).get();
        BigInteger s =
                nonce.r().multiply(key).add(hash).multiply(nonce.inverse()).mod(ORDER);
        return new EcdsaSignature(nonce.r(), s).withLowS(ORDER).toDer();
    }

    @Override
    public MspId mspId() {
        return identity.mspId();
    }

    @Override
    public ByteString serialized() {
        return identity.serialized();
    }

    @Override
    public PkiId pkiId() {
        return identity.pkiId();
    }
}
