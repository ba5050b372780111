package dev.grapevine.ledger.snapshot;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import dev.grapevine.base.Sha256;
import dev.grapevine.proto.Hex;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;

/** One file of a snapshot while it is written: a byte that names the format, then numbers and bytes. */
final class SnapshotFile implements AutoCloseable {
    static final int FORMAT = 1;

    private final FileChannel file;
    private final MessageDigest digest;
    private final CodedOutputStream output;

    /** @throws java.nio.file.FileAlreadyExistsException if there is such a file */
    SnapshotFile(Path path) throws IOException {
        file = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        digest = Sha256.digest();
        OutputStream hashed = new DigestOutputStream(Channels.newOutputStream(file), digest);
        output = CodedOutputStream.newInstance(hashed, 1 << 16);
        output.writeRawByte(FORMAT);
    }

    void write(long number) throws IOException {
        output.writeUInt64NoTag(number);
    }

    void write(ByteString bytes) throws IOException {
        output.writeBytesNoTag(bytes);
    }

    /** Makes the file durable. Returns the hash of its content in hexadecimal. */
    String finish() throws IOException {
        output.flush();
        file.force(true);
        return Hex.of(ByteString.copyFrom(digest.digest()));
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
