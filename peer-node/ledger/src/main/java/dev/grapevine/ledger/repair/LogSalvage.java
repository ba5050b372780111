package dev.grapevine.ledger.repair;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.ledger.rocks.LogFile;
import dev.grapevine.ledger.rocks.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongFunction;

/** Reads the rows that a WAL puts. Of a record that is cut off by damage, it reads the rows before the damage. */
final class LogSalvage implements LogFile.Visitor {
    /** A record begins with a sequence number and a count. Each write begins with one of the tags below. */
    private static final int HEADER = Long.BYTES + Integer.BYTES;

    private static final int DELETE = 0;
    private static final int PUT = 1;
    private static final int DELETE_IN = 4;
    private static final int PUT_IN = 5;
    private static final int DELETE_RANGE_IN = 14;
    private static final int DELETE_RANGE = 15;

    private final LongFunction<Optional<Table>> tables;
    private final RowSink sink;
    private ByteString record = ByteString.EMPTY;
    private boolean searched;

    private LogSalvage(LongFunction<Optional<Table>> tables, RowSink sink) {
        this.tables = tables;
        this.sink = sink;
    }

    /** Reads a file, in which {@code tables} names the column family of each ID. */
    static void read(Path file, LongFunction<Optional<Table>> tables, RowSink sink) throws IOException {
        LogSalvage salvage = new LogSalvage(tables, sink);
        LogFile.search(file, salvage);
        salvage.endRecord();
    }

    @Override
    public void visit(LogFile.Fragment fragment) throws IOException {
        if (fragment.isFirst() || fragment.followsDamage()) {
            endRecord();
        }
        searched |= fragment.followsDamage();
        if (fragment.isFirst() || !record.isEmpty()) {
            record = record.concat(ByteString.copyFrom(fragment.content()));
        }
    }

    private void endRecord() throws IOException {
        CodedInputStream writes =
                record.substring(Math.min(HEADER, record.size())).newCodedInput();
        record = ByteString.EMPTY;
        try {
            while (!writes.isAtEnd() && readWrite(writes)) {
                // Reads on.
            }
        } catch (InvalidProtocolBufferException cutOff) {
            // The rows before this one have been taken.
        }
    }

    /** Returns false for a kind of write that no ledger makes. */
    private boolean readWrite(CodedInputStream writes) throws IOException {
        int tag = writes.readRawByte();
        long id = tag == PUT_IN || tag == DELETE_IN || tag == DELETE_RANGE_IN ? writes.readRawVarint32() : 0;
        byte[] key = writes.readByteArray();
        if (tag == PUT || tag == PUT_IN) {
            byte[] value = writes.readByteArray();
            tables.apply(id).ifPresent(table -> sink.add(table, key, value, searched));
            return true;
        }
        if (tag == DELETE_RANGE || tag == DELETE_RANGE_IN) {
            writes.skipRawBytes(writes.readRawVarint32());
            return true;
        }
        return tag == DELETE || tag == DELETE_IN;
    }
}
