package dev.grapevine.cli.reads;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.proto.Hex;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;

/** Turns answers into texts that are equal exactly if the answers are. */
final class Texts {
    private Texts() {}

    static String of(Object answer) {
        if (answer instanceof ByteString bytes) {
            return TextFormat.escapeBytes(bytes);
        } else if (answer instanceof Block block) {
            ClaimedVerdict verdict = ClaimedVerdict.of(block);
            return "block " + block.getHeader().getNumber() + " codes " + Hex.of(verdict.codes()) + " digest "
                    + digest(block.toByteString());
        } else if (answer instanceof Message message) {
            return of(message.toByteString());
        } else if (answer instanceof Optional<?> optional) {
            return optional.map(Texts::of).orElse("nothing");
        } else if (answer instanceof List<?> list) {
            return list.stream().map(Texts::of).toList().toString();
        } else if (answer instanceof Record record) {
            return of(Stream.of(record.getClass().getRecordComponents())
                    .map(component -> value(record, component))
                    .toList());
        }
        return answer.toString();
    }

    static String digest(ByteString bytes) {
        return Hex.of(Sha256.of(bytes).substring(0, 8));
    }

    static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    /** A record's own text hides private values, and shows the addresses of byte strings. */
    private static String value(Record record, RecordComponent component) {
        try {
            return Optional.ofNullable(component.getAccessor().invoke(record))
                    .map(Texts::of)
                    .orElse("null");
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot read " + component, e);
        }
    }
}
