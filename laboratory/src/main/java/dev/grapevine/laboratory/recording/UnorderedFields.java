package dev.grapevine.laboratory.recording;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Compares messages that peers fill from maps, whose order is another each time. Fields are compared by their numbers, since what is inside of a
 * string of bytes has no schema here.
 */
public final class UnorderedFields {
    private UnorderedFields() {}

    static boolean areEqual(ByteString one, ByteString other) {
        return one.equals(other) || sorted(one).equals(sorted(other));
    }

    /** Returns a text that is the same for every order of the fields. */
    public static String sorted(ByteString message) {
        if (message.isEmpty()) {
            return "";
        }
        try {
            StringBuilder text = new StringBuilder();
            new TreeMap<>(UnknownFieldSet.parseFrom(message).asMap())
                    .forEach((number, field) -> text.append(number).append(sorted(field)));
            return text.toString();
        } catch (InvalidProtocolBufferException e) {
            return message.toString(java.nio.charset.StandardCharsets.ISO_8859_1);
        }
    }

    private static List<String> sorted(UnknownFieldSet.Field field) {
        return Stream.concat(
                        Stream.of(
                                        field.getVarintList(),
                                        field.getFixed32List(),
                                        field.getFixed64List(),
                                        field.getGroupList())
                                .flatMap(List::stream)
                                .map(String::valueOf),
                        field.getLengthDelimitedList().stream().map(UnorderedFields::sorted))
                .sorted()
                .toList();
    }
}
