package dev.millrace.connector.csv.source.config;

import dev.millrace.connector.storage.source.config.DeclaredFields;
import dev.millrace.connector.storage.source.format.KeyShape;
import dev.millrace.connector.support.SettingException;
import dev.millrace.connector.support.SettingValues;
import dev.millrace.rows.connect.TypeNames;
import java.util.List;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.jspecify.annotations.Nullable;

/**
 * The schemas that the settings give, or ask for.
 *
 * @param value from {@code value.schema}; null to make one of the file's columns
 * @param valueName of a schema that is made
 * @param findsTypes whether columns get the types of their values
 */
record RecordSchemas(@Nullable Schema value, @Nullable String valueName, KeyShape key, boolean findsTypes) {

    /**
     * Reads the settings.
     *
     * @throws SettingException for a schema that can't be read, or does not fit the other settings
     */
    static RecordSchemas of(AbstractConfig settings) {
        Schema value = schema(settings, SchemaSettings.VALUE_SCHEMA);
        Schema key = schema(settings, SchemaSettings.KEY_SCHEMA);
        boolean generates = settings.getBoolean(SchemaSettings.GENERATION);
        if (value != null && !settings.getList(DeclaredFields.FIELDS).isEmpty()) {
            throw SettingException.of(DeclaredFields.FIELDS, "remove it: {value.schema} lists the fields already");
        }
        List<String> keyFields = settings.getList(CsvSourceSettings.KEY_FIELDS);
        List<String> generatedKey = settings.getList(SchemaSettings.GENERATED_KEY_FIELDS);
        KeyShape shape;
        if (!keyFields.isEmpty()) {
            shape = KeyShape.of(keyFields);
        } else if (key != null) {
            shape = KeyShape.of(key);
        } else if (generates && !generatedKey.isEmpty()) {
            shape = KeyShape.struct(generatedKey, settings.getString(SchemaSettings.GENERATED_KEY_NAME));
        } else {
            shape = KeyShape.of(List.of());
        }
        return new RecordSchemas(
                value,
                generates ? settings.getString(SchemaSettings.GENERATED_VALUE_NAME) : null,
                shape,
                generates && value == null);
    }

    /** Returns the value's schema without its fields. */
    SchemaBuilder valueStruct() {
        return value == null
                ? SchemaBuilder.struct().name(valueName)
                : SchemaBuilder.struct()
                        .name(value.name())
                        .version(value.version())
                        .doc(value.doc());
    }

    /** Returns the name of the type, as in {@code field.NAME.type}, that makes values for a field. */
    static String typeName(Field field) {
        if (!field.schema().type().isPrimitive()) {
            throw SettingException.of(
                    SchemaSettings.VALUE_SCHEMA,
                    "field '{}' is of type {}, which a column can't hold; fields with {field.NAME.type} can be lists or json",
                    field.name(),
                    field.schema().type());
        }
        return TypeNames.ofConnect(field.schema());
    }

    private static @Nullable Schema schema(AbstractConfig settings, String setting) {
        String json = settings.getString(setting);
        return json == null || json.isBlank() ? null : SettingValues.read(setting, () -> SchemaJson.struct(json));
    }
}
