package dev.millrace.connector.storage.source.format;

import dev.millrace.rows.contract.problem.Code;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.jspecify.annotations.Nullable;

/**
 * Makes the record's key of fields of its value.
 *
 * @param fields their names
 * @param schema returns the key's schema, which is a struct or that of the only field; null for no key
 */
public record KeyShape(List<String> fields, Function<List<Field>, @Nullable Schema> schema) {

    /** Returns the usual key: one field is a value, several are a struct, and without any there is no key. */
    public static KeyShape of(List<String> fields) {
        return switch (fields.size()) {
            case 0 -> new KeyShape(fields, none -> null);
            case 1 -> new KeyShape(fields, one -> one.get(0).schema());
            default -> struct(fields, null);
        };
    }

    /** Returns a key that is a struct, also of one field. */
    public static KeyShape struct(List<String> fields, @Nullable String name) {
        return new KeyShape(fields, all -> {
            SchemaBuilder schema = SchemaBuilder.struct();
            if (name != null) {
                schema.name(name);
            }
            all.forEach(field -> schema.field(field.name(), field.schema()));
            return schema.build();
        });
    }

    /** Returns a key with a given schema, whose fields are fields of the value, too. */
    public static KeyShape of(Schema given) {
        return new KeyShape(given.fields().stream().map(Field::name).toList(), all -> {
            for (Field field : all) {
                Schema inKey = given.field(field.name()).schema();
                if (inKey.type() != field.schema().type()) {
                    throw Code.INVALID_SETTING
                            .of(
                                    "{key.schema}: field '{}' is of type {}, and of type {} in the value",
                                    field.name(),
                                    inKey.type(),
                                    field.schema().type())
                            .inside(IllegalArgumentException::new);
                }
            }
            return given;
        });
    }
}
