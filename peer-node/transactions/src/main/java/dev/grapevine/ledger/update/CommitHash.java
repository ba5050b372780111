package dev.grapevine.ledger.update;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import dev.grapevine.base.DirectBytes;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.proto.Varint;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import java.util.NavigableMap;

/**
 * The hash over all that a channel's transactions have come to: peers with equal hashes have given every transaction since the
 * genesis block the same code, and every key the same value.
 */
public final class CommitHash {
    private static final int NAMESPACE = 1;
    private static final int COLLECTION = 2;
    private static final int KEY = 3;
    private static final int IS_DELETE = 4;
    private static final int VALUE = 5;
    private static final int VERSION = 6;

    private CommitHash() {}

    /**
     * The hash of a block from number 1 on.
     *
     * @param codes the validation codes of its transactions, a byte each
     * @param previous the hash of the block before; empty for block 1
     */
    public static ByteString of(ByteString codes, Updates updates, ByteString previous) {
        return Sha256.ofWritten(digest -> {
            DirectBytes.write(Varint.of(codes.size()).concat(codes), digest);
            serialise(updates, digest);
            DirectBytes.write(previous, digest);
        });
    }

    /** A message of repeated writes. Chaincode and collection are named at their first key only; the configuration is left out. */
    static void serialise(Updates updates, OutputStream output) throws IOException {
        CodedOutputStream coded = CodedOutputStream.newInstance(output);
        ByteString last = ByteString.EMPTY;
        for (Map.Entry<Space, NavigableMap<ByteString, StateEntry>> space :
                updates.spaces().entrySet()) {
            ByteString namespace = space.getKey().namespace();
            if (!namespace.isEmpty()) {
                write(
                        coded,
                        namespace.equals(last) ? ByteString.EMPTY : namespace,
                        space.getKey().collection(),
                        space.getValue());
            }
            last = namespace;
        }
        coded.flush();
    }

    private static void write(
            CodedOutputStream output,
            ByteString namespace,
            ByteString collection,
            NavigableMap<ByteString, StateEntry> entries)
            throws IOException {
        ByteString firstNamespace = namespace;
        ByteString firstCollection = collection;
        for (Map.Entry<ByteString, StateEntry> entry : entries.entrySet()) {
            ByteString value = entry.getValue().value();
            ByteString version = entry.getValue().version().toBytes();
            output.writeTag(1, 2);
            output.writeUInt32NoTag(sizeOf(NAMESPACE, firstNamespace)
                    + sizeOf(COLLECTION, firstCollection)
                    + sizeOf(KEY, entry.getKey())
                    + (value.isEmpty() ? 2 : sizeOf(VALUE, value))
                    + sizeOf(VERSION, version));
            write(output, NAMESPACE, firstNamespace);
            write(output, COLLECTION, firstCollection);
            write(output, KEY, entry.getKey());
            if (value.isEmpty()) {
                output.writeBool(IS_DELETE, true);
            }
            write(output, VALUE, value);
            write(output, VERSION, version);
            firstNamespace = ByteString.EMPTY;
            firstCollection = ByteString.EMPTY;
        }
    }

    private static int sizeOf(int field, ByteString value) {
        return value.isEmpty() ? 0 : CodedOutputStream.computeBytesSize(field, value);
    }

    private static void write(CodedOutputStream output, int field, ByteString value) throws IOException {
        if (!value.isEmpty()) {
            output.writeBytes(field, value);
        }
    }
}
