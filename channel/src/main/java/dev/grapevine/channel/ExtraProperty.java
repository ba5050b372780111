package dev.grapevine.channel;

import com.google.protobuf.UnknownFieldSet;
import java.util.List;
import java.util.function.ToIntFunction;
import org.hyperledger.fabric.protos.gossip.Properties;

/**
 * A number in an unknown field of a state info's properties, which Go peers accept and pass on. An absent field stands for 0.
 *
 * @param field the field's number, which must be far from those of Fabric
 */
record ExtraProperty(int field) {
    Properties.Builder put(Properties.Builder properties, long value) {
        return value == 0
                ? properties
                : properties.mergeUnknownFields(UnknownFieldSet.newBuilder()
                        .addField(
                                field,
                                UnknownFieldSet.Field.newBuilder()
                                        .addVarint(value)
                                        .build())
                        .build());
    }

    long of(Properties properties) {
        List<Long> values = properties.getUnknownFields().getField(field).getVarintList();
        return values.isEmpty() ? 0 : values.get(values.size() - 1);
    }

    /** Returns the constant with the announced number, or the first one if this release knows no such constant. */
    <T> T among(Properties properties, List<T> constants, ToIntFunction<T> number) {
        long announced = of(properties);
        for (T constant : constants) {
            if (number.applyAsInt(constant) == announced) {
                return constant;
            }
        }
        return constants.get(0);
    }
}
