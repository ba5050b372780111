package dev.grapevine.cli.console;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageOrBuilder;
import com.google.protobuf.util.JsonFormat;
import dev.grapevine.base.Printable;
import java.io.IOException;
import java.util.Map;

/** JSON as the command prints it. */
public final class Json {
    /** The mapper is made on first use, since most commands print without it. */
    private static final class Mappers {
        private static final ObjectMapper OF_MESSAGES = new ObjectMapper();
        private static final ObjectMapper OF_MEASUREMENTS = new ObjectMapper()
                .registerModule(new SimpleModule()
                        .addSerializer(Double.class, new Rounded())
                        .addSerializer(Double.TYPE, new Rounded()));
    }

    private Json() {}

    public static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    /** Measured values by name: numbers, texts, lists, records and maps of such values. Fractions have three decimals. */
    public static JsonNode of(Map<String, ?> measurements) {
        return Mappers.OF_MEASUREMENTS.valueToTree(measurements);
    }

    private static final class Rounded extends JsonSerializer<Double> {
        private static final double THOUSAND = 1e3;

        @Override
        public void serialize(Double value, JsonGenerator out, SerializerProvider provider) throws IOException {
            out.writeNumber(Math.round(value * THOUSAND) / THOUSAND);
        }
    }

    /** On one line. */
    public static String line(JsonNode node) {
        return Printable.lines(node.toString());
    }

    /** Indented, for people. */
    public static String pretty(JsonNode node) {
        return Printable.lines(node.toPrettyString());
    }

    /** A protobuf message with the field names of its schema; bytes in base64. */
    public static JsonNode of(MessageOrBuilder message) {
        try {
            return Mappers.OF_MESSAGES.readTree(
                    JsonFormat.printer().preservingProtoFieldNames().print(message));
        } catch (InvalidProtocolBufferException | JsonProcessingException e) {
            throw new CommandFailure("the message cannot be shown as JSON", e);
        }
    }
}
