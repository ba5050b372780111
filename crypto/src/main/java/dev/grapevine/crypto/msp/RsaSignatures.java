package dev.grapevine.crypto.msp;

import com.google.protobuf.ByteString;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/** Verifies the RSA signatures of CAs by Go's rules, which are those of RFC 8017 without any tolerance for other encodings. */
final class RsaSignatures {
    private static final int SMALLEST_MODULUS_BITS = 1024;
    private static final byte PSS_TRAILER = (byte) 0xbc;

    private RsaSignatures() {}

    static boolean isPkcs1(
            CertifiedKey.Rsa key, SignatureAlgorithm.Hash hash, ByteString signature, ByteString signed) {
        return recover(key, signature)
                .filter(message -> message.equals(pkcs1(hash.digestInfo(signed), signature.size())))
                .isPresent();
    }

    private static BigInteger pkcs1(ByteString digestInfo, int size) {
        byte[] encoded = new byte[size];
        int infoStart = size - digestInfo.size();
        encoded[1] = 1;
        Arrays.fill(encoded, 2, infoStart - 1, (byte) 0xff);
        digestInfo.copyTo(encoded, infoStart);
        return new BigInteger(1, encoded);
    }

    /** The salt must be as long as the hash. */
    static boolean isPss(CertifiedKey.Rsa key, SignatureAlgorithm.Hash hash, ByteString signature, ByteString signed) {
        return recover(key, signature)
                .filter(message -> isPss(message, key.modulus().bitLength() - 1, hash, hash.of(signed)))
                .isPresent();
    }

    private static boolean isPss(BigInteger message, int bits, SignatureAlgorithm.Hash hash, ByteString digest) {
        int size = (bits + Byte.SIZE - 1) / Byte.SIZE;
        int blockSize = size - digest.size() - 1;
        if (message.bitLength() > bits || message.byteValue() != PSS_TRAILER || blockSize <= digest.size()) {
            return false;
        }
        ByteString encoded = ByteString.copyFrom(org.bouncycastle.util.BigIntegers.asUnsignedByteArray(size, message));
        ByteString seed = encoded.substring(blockSize, size - 1);
        byte[] block = encoded.substring(0, blockSize).toByteArray();
        for (int start = 0; start < blockSize; start += digest.size()) {
            byte[] counter = ByteBuffer.allocate(Integer.BYTES)
                    .putInt(start / digest.size())
                    .array();
            ByteString mask = hash.of(seed.concat(ByteString.copyFrom(counter)));
            for (int index = start; index < Math.min(blockSize, start + mask.size()); index++) {
                block[index] ^= mask.byteAt(index - start);
            }
        }
        block[0] &= (byte) (0xff >> (size * Byte.SIZE - bits));
        int saltStart = blockSize - digest.size();
        ByteString salt = ByteString.copyFrom(block, saltStart, digest.size());
        return new BigInteger(1, block, 0, saltStart).equals(BigInteger.ONE)
                && hash.of(ByteString.copyFrom(new byte[8]).concat(digest).concat(salt))
                        .equals(seed);
    }

    /** Whether Go verifies signatures with this key. */
    static boolean isUsable(CertifiedKey.Rsa key) {
        return key.modulus().bitLength() >= SMALLEST_MODULUS_BITS
                && key.modulus().testBit(0)
                && key.exponent() % 2 == 1
                && key.exponent() > 1
                && key.exponent() <= Integer.MAX_VALUE;
    }

    /** Applies the public key. The result is empty if Go does not use such a key, or if the signature is not a residue of the modulus's length. */
    private static Optional<BigInteger> recover(CertifiedKey.Rsa key, ByteString signature) {
        BigInteger modulus = key.modulus();
        BigInteger number = new BigInteger(1, signature.toByteArray());
        boolean inRange =
                signature.size() == (modulus.bitLength() + Byte.SIZE - 1) / Byte.SIZE && number.compareTo(modulus) < 0;
        return isUsable(key) && inRange
                ? Optional.of(number.modPow(BigInteger.valueOf(key.exponent()), modulus))
                : Optional.empty();
    }
}
