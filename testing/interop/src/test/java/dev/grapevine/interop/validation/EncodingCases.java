package dev.grapevine.interop.validation;

import static dev.grapevine.interop.validation.Cases.field;
import static dev.grapevine.interop.validation.Cases.hex;
import static dev.grapevine.interop.validation.Cases.shop;
import static dev.grapevine.interop.validation.Cases.text;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.state.Height;
import java.util.List;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataEntry;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataWrite;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRead;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWrite;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.RangeQueryInfo;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.Version;

/** Protobuf encodings that no client library writes. */
record EncodingCases(Cases cases) {

    /** Unknown fields that Go reads. Java's runtime refuses or rewrites each of them. */
    static final ByteString UNUSUAL_FIELDS = hex(
            "a006 8100" // field 100 with a padded value
                    + "98868000 01" // field 99 with a padded tag
                    + "9206 8100 61" // field 98 with a padded length
                    + "8b06 8080808010 00 8c06"); // a group that contains field 2^29

    void add() {
        suffix("a fixed32 and a fixed64 field", "7d 00000000 79 0000000000000000");
        suffix("a truncated fixed64 field", "79 00");
        suffix("field number 0", "00 00");
        suffix("the largest field number", "f8ffffff0f 00");
        suffix("a field number beyond the largest", "8080808010 00");
        suffix("a tag of ten bytes", "f8808080808080808000 00");
        suffix("a varint of 64 bits", "78 ffffffffffffffffff01");
        suffix("a varint of 65 bits", "78 ffffffffffffffffff02");
        suffix("a length with bits beyond 32", "7a 8080808010");
        suffix("wire type 6", "7e");
        suffix("the end of a group that has not begun", "7c");
        suffix("a group that ends with another number", "7b 74");
        suffix("a group without an end", "7b 08 00");
        for (int depth : List.of(101, 10_001, 10_002)) {
            suffix("groups nested " + depth + " deep", "7b".repeat(depth) + "7c".repeat(depth));
        }
        cases.block("unusual unknown fields", cases.withKeys(UNUSUAL_FIELDS));
        writes();
        reads();
        metadata();
    }

    private void suffix(String description, String digits) {
        cases.block(
                "a write set with " + description,
                cases.withKeys(write(key("key"), value("1")).concat(hex(digits))));
    }

    private static ByteString write(ByteString... fields) {
        return field(KVRWSet.WRITES_FIELD_NUMBER, fields);
    }

    private static ByteString key(String key) {
        return field(KVWrite.KEY_FIELD_NUMBER, text(key));
    }

    private static ByteString value(String value) {
        return field(KVWrite.VALUE_FIELD_NUMBER, text(value));
    }

    private void writes() {
        cases.block(
                "a write with two keys and two values",
                cases.withKeys(write(key("a"), value("1"), key("b"), value("2"))));
        cases.block("a value with the wire type of a number", cases.withKeys(write(key("b"), hex("18 01"))));
        cases.block(
                "a deletion flag with the wire type of bytes",
                cases.withKeys(write(key("b"), value("3"), hex("12 01 01"))));
        cases.block("a deletion flag of 2^32", cases.withKeys(write(key("b"), value("4"), hex("10 8080808010"))));
        for (String bytes : List.of("ff", "c080", "eda080", "f4908080", "efbfbf", "f48fbfbf")) {
            cases.block(
                    "a key of the bytes " + bytes,
                    cases.withKeys(write(field(KVWrite.KEY_FIELD_NUMBER, hex(bytes)), value("1"))));
        }
    }

    private void reads() {
        Height version = cases.next(1);
        cases.block("writes a key", shop(), shop().write("merged", "1"));
        cases.block(
                "a version whose block and transaction are in two messages",
                cases.withKeys(field(
                        KVRWSet.READS_FIELD_NUMBER,
                        key("merged"),
                        field(
                                KVRead.VERSION_FIELD_NUMBER,
                                Version.newBuilder()
                                        .setBlockNum(version.block())
                                        .build()
                                        .toByteString()),
                        field(
                                KVRead.VERSION_FIELD_NUMBER,
                                Version.newBuilder().setTxNum(1).build().toByteString()))));
        ByteString range = RangeQueryInfo.newBuilder()
                .setStartKey("x")
                .setEndKey("y")
                .build()
                .toByteString();
        ByteString raw = field(RangeQueryInfo.RAW_READS_FIELD_NUMBER);
        ByteString summary = field(RangeQueryInfo.READS_MERKLE_HASHES_FIELD_NUMBER, hex("08 02"));
        cases.block(
                "a range query with raw reads after a summary, and the reverse",
                cases.withKeys(field(KVRWSet.RANGE_QUERIES_INFO_FIELD_NUMBER, range, summary, raw)),
                cases.withKeys(field(KVRWSet.RANGE_QUERIES_INFO_FIELD_NUMBER, range, raw, summary)));
    }

    private void entry(String description, ByteString... fields) {
        ByteString entry = field(KVMetadataWrite.ENTRIES_FIELD_NUMBER, fields);
        cases.block(
                "a metadata entry " + description,
                cases.withKeys(write(key(description), value("1"))
                        .concat(field(KVRWSet.METADATA_WRITES_FIELD_NUMBER, key(description), entry))));
        cases.snapshot();
    }

    private void metadata() {
        ByteString name = field(KVMetadataEntry.NAME_FIELD_NUMBER, text("name"));
        entry("without fields");
        entry(
                "whose fields are reversed and repeated",
                field(KVMetadataEntry.VALUE_FIELD_NUMBER, text("1")),
                name,
                name);
        entry("with an empty value", name, field(KVMetadataEntry.VALUE_FIELD_NUMBER));
        entry("with unusual unknown fields", UNUSUAL_FIELDS, name);
    }
}
