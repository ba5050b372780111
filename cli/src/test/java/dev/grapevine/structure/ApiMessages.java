package dev.grapevine.structure;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import dev.grapevine.proto.admin.BackupRequest;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Generated classes cannot be marked, so a message of admin.proto is promised if a marked type reaches it. */
final class ApiMessages {
    static final String PACKAGE = BackupRequest.class.getPackageName() + ".";
    private static final FileDescriptor FILE = BackupRequest.getDescriptor().getFile();

    private ApiMessages() {}

    /** Returns a line for each field and enum value that the messages among these Java types reach. */
    static Stream<String> lines(Stream<String> typeNames) {
        Set<Descriptor> reached = new LinkedHashSet<>();
        typeNames
                .filter(name -> name.startsWith(PACKAGE))
                .forEach(name -> collect(FILE.findMessageTypeByName(name.substring(PACKAGE.length())), reached));
        return reached.stream().flatMap(message -> message.getFields().stream()).flatMap(ApiMessages::linesOf);
    }

    private static void collect(Descriptor message, Set<Descriptor> reached) {
        if (message.getFile().equals(FILE) && reached.add(message)) {
            message.getFields().stream()
                    .filter(field -> field.getType() == FieldDescriptor.Type.MESSAGE)
                    .forEach(field -> collect(field.getMessageType(), reached));
        }
    }

    private static Stream<String> linesOf(FieldDescriptor field) {
        Stream<String> types = switch (field.getType()) {
            case MESSAGE -> Stream.of(field.getMessageType().getName());
            case ENUM ->
                field.getEnumType().getValues().stream()
                        .map(value -> field.getEnumType().getName() + "." + value.getName());
            default -> Stream.of(field.getType().name().toLowerCase(Locale.ROOT));
        };
        String label = field.isRepeated() ? "repeated " : field.hasPresence() ? "optional " : "";
        return types.map(type -> "%s: %s%s %s = %d"
                .formatted(field.getContainingType().getFullName(), label, type, field.getName(), field.getNumber()));
    }
}
