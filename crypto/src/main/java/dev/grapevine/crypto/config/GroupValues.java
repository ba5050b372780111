package dev.grapevine.crypto.config;

import static dev.grapevine.proto.RefusedException.require;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import dev.grapevine.crypto.wire.GoProtobuf;
import dev.grapevine.proto.RefusedException;
import java.util.List;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.ConfigValue;

/** The values of one group, of which none may be unknown. A value that is absent reads as an empty message. */
final class GroupValues {
    private final String path;
    private final ConfigGroup group;

    GroupValues(String path, ConfigGroup group, List<String> known) throws RefusedException {
        this.path = path;
        this.group = group;
        for (String key : group.getValuesMap().keySet()) {
            RefusedException.require(
                    known.contains(key), "unknown-config-value", path + " holds the unknown value '" + key + "'");
        }
    }

    /** Returns the values of an organisation, which may hold no groups. */
    static GroupValues ofOrganisation(String path, ConfigGroup group, List<String> known) throws RefusedException {
        require(group.getGroupsCount() == 0, "unknown-config-group", path + " is an organisation and holds groups");
        return new GroupValues(path, group, known);
    }

    boolean has(String key) {
        return group.containsValues(key);
    }

    <T extends Message> T read(String key, Parser<T> parser) throws RefusedException {
        ConfigValue value = group.getValuesMap().get(key);
        try {
            T empty = parser.parseFrom(ByteString.EMPTY);
            return value == null ? empty : GoProtobuf.parse(empty, value.getValue());
        } catch (InvalidProtocolBufferException e) {
            throw new RefusedException("malformed-config-value", path + "/" + key + ": " + e.getMessage());
        }
    }
}
