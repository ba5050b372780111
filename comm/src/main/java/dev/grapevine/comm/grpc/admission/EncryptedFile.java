package dev.grapevine.comm.grpc.admission;

import com.google.common.io.ByteSource;
import dev.grapevine.base.files.PrivateFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Set;
import javax.crypto.Cipher;
import javax.crypto.ShortBufferException;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * A temporary file whose random key exists only in this object. It is never synced, and takes a file descriptor only while it is written or read. It
 * has no checksum, because the signature of a request shows any damage. One thread at a time may append.
 */
final class EncryptedFile extends ByteSource {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final Set<StandardOpenOption> APPEND = Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    private static final int BLOCK = 16;

    /** The JDK keeps a direct buffer as large as a thread's largest read. */
    private static final int LARGEST_READ = 16 << 10;

    /** The JVM uses the CPU's AES instructions only after thousands of calls, which whole frames would not reach within a first burst. */
    private static final int SLICE = 512;

    private final Path path;
    private final byte[] key = new byte[BLOCK];
    private @Nullable Cipher encryption;

    EncryptedFile(Path path) {
        this.path = path;
        RANDOM.nextBytes(key);
    }

    /** Counter mode decrypts as it encrypts. Each key encrypts one file, so the counter may begin at zero. */
    private Cipher cipher() {
        try {
            // Another provider, which an application may have put first, can hold back an incomplete block.
            Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding", "SunJCE");
            cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(key, "AES"), new IvParameterSpec(new byte[BLOCK]));
            return cipher;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM has no AES in counter mode", e);
        }
    }

    private static void apply(Cipher cipher, byte[] input, byte[] output, int offset, int length) {
        try {
            for (int done = 0; done < length; done += SLICE) {
                cipher.update(input, offset + done, Math.min(SLICE, length - done), output, offset + done);
            }
        } catch (ShortBufferException e) {
            throw new IllegalStateException("counter mode has changed the length", e);
        }
    }

    void append(List<byte[]> frames) throws IOException {
        if (encryption == null) {
            encryption = cipher();
        }
        try (OutputStream out =
                Channels.newOutputStream(Files.newByteChannel(path, APPEND, PrivateFiles.ofFile(path)))) {
            for (byte[] frame : frames) {
                byte[] encrypted = new byte[frame.length];
                apply(encryption, frame, encrypted, 0, frame.length);
                out.write(encrypted);
            }
        }
    }

    @Override
    public InputStream openStream() throws IOException {
        Cipher decryption = cipher();
        InputStream stored = Files.newInputStream(path);
        // CipherInputStream would read 512 bytes at a time, and could not skip.
        return new InputStream() {
            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                int read = stored.read(target, offset, Math.min(length, LARGEST_READ));
                if (read > 0) {
                    apply(decryption, target, target, offset, read);
                }
                return read;
            }

            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
            }

            @Override
            public void close() throws IOException {
                stored.close();
            }
        };
    }

    void delete() throws IOException {
        Files.deleteIfExists(path);
    }
}
