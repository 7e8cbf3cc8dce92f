package dev.millrace.connect.json;

import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.io.SerializedString;
import java.util.List;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A schema, prepared for reading many values.
 *
 * @param keys of a map
 * @param values of an array or a map
 * @param members of a struct
 */
record ReadPlan(
        Schema schema, @Nullable ReadPlan keys, @Nullable ReadPlan values, List<Member> members) {

    /**
     * A field of a struct.
     *
     * @param name for comparing bytes; null if it has surrogates, which Jackson may fail to encode
     * @param unnamed for {@code Struct.put}, which builds a message from the name of each field
     */
    record Member(@Nullable SerializableString name, Field unnamed, ReadPlan plan) {

        private static Member of(Field field) {
            boolean plain = field.name().chars().noneMatch(unit -> Character.isSurrogate((char) unit));
            return new Member(
                    plain ? new SerializedString(field.name()) : null,
                    new Field(null, field.index(), field.schema()),
                    ReadPlan.of(field.schema()));
        }
    }

    static ReadPlan of(Schema schema) {
        return switch (schema.type()) {
            case ARRAY -> new ReadPlan(schema, null, of(schema.valueSchema()), List.of());
            case MAP -> new ReadPlan(schema, of(schema.keySchema()), of(schema.valueSchema()), List.of());
            case STRUCT ->
                new ReadPlan(
                        schema,
                        null,
                        null,
                        schema.fields().stream().map(Member::of).toList());
            default -> new ReadPlan(schema, null, null, List.of());
        };
    }
}
