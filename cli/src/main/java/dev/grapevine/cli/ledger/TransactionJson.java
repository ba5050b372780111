package dev.grapevine.cli.ledger;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import dev.grapevine.cli.console.ValueText;
import dev.grapevine.ledger.access.ChaincodeEvent;
import dev.grapevine.ledger.form.KeyAccess.MetadataWrite;
import dev.grapevine.ledger.form.KeyAccess.Read;
import dev.grapevine.ledger.form.KeyAccess.Write;
import dev.grapevine.ledger.form.RangeQuery;
import dev.grapevine.ledger.form.ReadWriteWalk.Section;
import dev.grapevine.proto.Hex;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** Prints each transaction as one line of JSON, without building a tree. The line is printable ASCII, so no locale or terminal changes it. */
final class TransactionJson implements Consumer<ShownTransaction> {
    @FunctionalInterface
    private interface Members<T> {
        void write(T value) throws IOException;
    }

    private final Signers signers = new Signers();
    private final JsonGenerator json;

    TransactionJson(PrintWriter out) {
        try {
            json = new JsonFactory()
                    .createGenerator(out)
                    .setHighestNonEscapedChar('~')
                    .setRootValueSeparator(null)
                    .disable(JsonGenerator.Feature.FLUSH_PASSED_TO_STREAM);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void accept(ShownTransaction transaction) {
        try {
            object(transaction, this::transaction);
            json.writeRaw('\n');
            json.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void transaction(ShownTransaction shown) throws IOException {
        json.writeNumberField("block", shown.place().block());
        json.writeNumberField("transaction", shown.place().transaction());
        json.writeStringField("transaction_id", shown.id());
        json.writeStringField("code", shown.code());
        json.writeStringField("type", shown.type().orElse(null));
        json.writeStringField("timestamp", shown.time().map(Instant::toString).orElse(null));
        optional("creator", shown.creator(), this::signer);
        if (shown.isConfiguration()) {
            objects("update_signers", shown::updateSigners, this::signer);
        }
        objects("endorsers", shown::endorsers, this::signer);
        bytes("chaincode", shown.chaincode());
        List<ByteString> call = shown.call();
        bytes("function", call.stream().findFirst());
        objects("arguments", call.stream().skip(1)::forEach, (ByteString argument) -> bytes("value", argument));
        bytes("result", shown.result());
        optional("event", shown.event(), this::event);
        objects("rwsets", shown::sections, this::section);
        json.writeBooleanField("malformed", shown.isMalformed());
        json.writeStringField("block_hash", shown.hashes().own());
        json.writeStringField("previous_hash", shown.hashes().previous());
        json.writeStringField("next", shown.next().toString());
    }

    private void signer(ByteString identity) throws IOException {
        for (Map.Entry<String, JsonNode> member : signers.of(identity).json().properties()) {
            json.writeStringField(member.getKey(), member.getValue().asText());
        }
    }

    private void event(ChaincodeEvent event) throws IOException {
        json.writeStringField("name", event.name());
        bytes("payload", event.payload());
    }

    private void section(Section section) throws IOException {
        boolean isHashed = section.isHashed();
        bytes("chaincode", section.space().namespace());
        bytes("collection", isHashed ? Optional.of(section.space().collection()) : Optional.empty());
        objects("reads", section::reads, (Read read) -> read(read, isHashed));
        objects("range_queries", section::ranges, this::range);
        objects("writes", section::writes, (Write write) -> write(write, isHashed));
        objects("metadata_writes", section::metadataWrites, (MetadataWrite write) -> metadata(write, isHashed));
    }

    private void read(Read read, boolean isHashed) throws IOException {
        bytesOrHash("key", read.key(), isHashed);
        json.writeStringField("version", Objects.toString(read.version(), null));
    }

    private void range(RangeQuery range) throws IOException {
        bytes("start", range.start());
        bytes("end", range.end());
        json.writeBooleanField("exhausted", range.exhausted());
        if (range.summary() == null) {
            objects("reads", range.reads()::forEach, (Read read) -> read(read, false));
        } else {
            json.writeNullField("reads");
        }
    }

    private void write(Write write, boolean isHashed) throws IOException {
        bytesOrHash("key", write.key(), isHashed);
        bytesOrHash("value", write.value(), isHashed);
        json.writeBooleanField("deleted", write.isDeletion());
        if (isHashed) {
            json.writeBooleanField("purged", write.isPurge());
        }
    }

    private void metadata(MetadataWrite write, boolean isHashed) throws IOException {
        bytesOrHash("key", write.key(), isHashed);
        ByteString metadata = write.metadata();
        json.writeStringField("metadata_hex", metadata == null ? null : Hex.of(metadata));
    }

    private void bytesOrHash(String name, ByteString value, boolean isHashed) throws IOException {
        if (isHashed) {
            json.writeStringField(name + "_hash", Hex.of(value));
        } else {
            bytes(name, value);
        }
    }

    private void bytes(String name, ByteString value) throws IOException {
        json.writeStringField(ValueText.field(name, value), ValueText.of(value));
    }

    private void bytes(String name, Optional<ByteString> value) throws IOException {
        if (value.isPresent()) {
            bytes(name, value.get());
        } else {
            json.writeNullField(name);
        }
    }

    private <T> void optional(String name, Optional<T> value, Members<T> members) throws IOException {
        json.writeFieldName(name);
        if (value.isPresent()) {
            object(value.get(), members);
        } else {
            json.writeNull();
        }
    }

    /** Writes an array with an object for each element that a walk visits. */
    private <T> void objects(String name, Consumer<Consumer<T>> walk, Members<T> members) throws IOException {
        json.writeArrayFieldStart(name);
        walk.accept(element -> object(element, members));
        json.writeEndArray();
    }

    private <T> void object(T value, Members<T> members) {
        try {
            json.writeStartObject();
            members.write(value);
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
