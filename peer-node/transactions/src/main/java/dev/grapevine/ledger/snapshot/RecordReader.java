package dev.grapevine.ledger.snapshot;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongConsumer;

/** Reads numbers and bytes from a file of a snapshot, whoever has made it. */
final class RecordReader implements AutoCloseable {
    /** No record is larger: each came with a transaction, and this is more than a message of Fabric may have. */
    private static final int MAX_RECORD = 128 << 20;

    private final Path path;
    private final BufferedInputStream file;
    private final CodedInputStream input;

    RecordReader(Path path, LongConsumer reads) throws IOException {
        this.path = path;
        file = new BufferedInputStream(Files.newInputStream(path), 1 << 16);
        if (file.read() != SnapshotFile.FORMAT) {
            file.close();
            throw new InvalidSnapshotException(path + " has an unsupported format");
        }
        input = CodedInputStream.newInstance(new WatchedInput(file, reads));
        input.setSizeLimit(MAX_RECORD);
    }

    /** Reads the next part of the file. */
    private interface Part<T> {
        T read() throws IOException;
    }

    private <T> T next(Part<T> part) throws IOException {
        try {
            input.resetSizeCounter();
            return part.read();
        } catch (InvalidProtocolBufferException e) {
            throw new InvalidSnapshotException(path + " is truncated or malformed");
        }
    }

    long number() throws IOException {
        return next(input::readRawVarint64);
    }

    ByteString bytes() throws IOException {
        return next(input::readBytes);
    }

    /** To be called when all is read that should be there. */
    void finish() throws IOException {
        if (!next(input::isAtEnd)) {
            throw new InvalidSnapshotException(path + " has more entries than its metadata file counts");
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
