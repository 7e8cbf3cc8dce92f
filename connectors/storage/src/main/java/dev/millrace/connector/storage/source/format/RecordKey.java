package dev.millrace.connector.storage.source.format;

import dev.millrace.rows.connect.ConnectTypes;
import java.util.List;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;

/** The setting for a record's key. The key is a struct of required fields, so that a sink knows their names. */
public final class RecordKey {

    private static final String FIELDS = "key.fields";

    private RecordKey() {}

    public static ConfigDef define(ConfigDef definition) {
        return definition.define(
                FIELDS,
                ConfigDef.Type.LIST,
                List.of(),
                Importance.MEDIUM,
                "The fields of the record's key, which is a struct. A row without one of them is malformed.");
    }

    public static KeyShape of(AbstractConfig settings) {
        return new KeyShape(
                settings.getList(FIELDS).stream().distinct().toList(),
                fields -> fields.isEmpty() ? null : schema(fields));
    }

    private static Schema schema(List<Field> fields) {
        SchemaBuilder key = SchemaBuilder.struct();
        fields.forEach(field -> key.field(field.name(), required(field.schema())));
        return key.build();
    }

    /** A nested value belongs to its schema, which must stay as it is. */
    private static Schema required(Schema schema) {
        return schema.type().isPrimitive() ? ConnectTypes.copy(schema, false, null, schema.parameters()) : schema;
    }
}
