package dev.grapevine.base;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** SHA-256 over byte strings, without copying them together first. */
public final class Sha256 {
    /** Length of a digest, in bytes. */
    public static final int LENGTH = 32;

    /** Copied for each use, which is quicker than asking the platform's providers. */
    private static final MessageDigest PROTOTYPE = lookUp();

    /** A transaction needs dozens of short digests, and a new engine for each would allocate more than most of them read. */
    private static final ThreadLocal<DigestOutputStream> REUSED =
            ThreadLocal.withInitial(() -> new DigestOutputStream(OutputStream.nullOutputStream(), digest()));

    private Sha256() {}

    /** SHA-256 of the concatenation of {@code parts}. */
    public static ByteString of(ByteString... parts) {
        // Unlike the other methods, this one runs no code of its caller, which might need the engine too.
        DigestOutputStream input = REUSED.get();
        input.getMessageDigest().reset();
        try {
            for (ByteString part : parts) {
                DirectBytes.write(part, input);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("writing to a digest cannot fail", e);
        }
        return UnsafeByteOperations.unsafeWrap(input.getMessageDigest().digest());
    }

    /** SHA-256 of the concatenation of {@code parts}. */
    public static ByteString of(Iterable<ByteString> parts) {
        // Straight from the bytes: a digest that is given a read-only buffer copies it first.
        return ofWritten(input -> {
            for (ByteString part : parts) {
                DirectBytes.write(part, input);
            }
        });
    }

    /** Writes bytes that need not be in memory all at once. */
    public interface Content {
        void writeTo(OutputStream output) throws IOException;
    }

    /** SHA-256 of all that {@code content} writes. */
    public static ByteString ofWritten(Content content) {
        MessageDigest digest = digest();
        try (OutputStream input = new DigestOutputStream(OutputStream.nullOutputStream(), digest)) {
            content.writeTo(input);
        } catch (IOException e) {
            throw new UncheckedIOException("writing to a digest cannot fail", e);
        }
        return ByteString.copyFrom(digest.digest());
    }

    /** SHA-256 of the rest of a stream. */
    public static ByteString ofStream(InputStream bytes) throws IOException {
        MessageDigest digest = digest();
        bytes.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
        return ByteString.copyFrom(digest.digest());
    }

    /** Returns a new engine, for input that comes in pieces. */
    public static MessageDigest digest() {
        try {
            return (MessageDigest) PROTOTYPE.clone();
        } catch (CloneNotSupportedException ofAnotherProvider) {
            return lookUp();
        }
    }

    private static MessageDigest lookUp() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }
}
