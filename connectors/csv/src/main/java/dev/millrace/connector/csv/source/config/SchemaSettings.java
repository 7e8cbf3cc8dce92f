package dev.millrace.connector.csv.source.config;

import static dev.millrace.connector.csv.source.config.ParserSettings.flag;
import static dev.millrace.connector.csv.source.config.ParserSettings.text;

import java.util.List;
import org.apache.kafka.common.config.ConfigDef;

/** The definitions of the settings for whole schemas, given or found in the data. Names are those of spooldir. */
public final class SchemaSettings {

    static final String VALUE_SCHEMA = "value.schema";
    static final String KEY_SCHEMA = "key.schema";
    public static final String GENERATION = "schema.generation.enabled";
    public static final String GENERATED_EXACT = "schema.generation.exact";
    public static final String GENERATED_KEY_FIELDS = "schema.generation.key.fields";
    static final String GENERATED_KEY_NAME = "schema.generation.key.name";
    static final String GENERATED_VALUE_NAME = "schema.generation.value.name";
    static final String DATE_FORMATS = "parser.timestamp.date.formats";

    private SchemaSettings() {}

    static ConfigDef define(ConfigDef definition) {
        flag(
                definition,
                GENERATED_EXACT,
                "With schema.generation.enabled, whether the types fit all files and keep all digits: decimals, and times finer than milliseconds.");
        text(definition, GENERATED_KEY_NAME, null, "With schema.generation.enabled, the name of the key's schema.");
        text(definition, GENERATED_VALUE_NAME, null, "With schema.generation.enabled, the name of the value's schema.");
        text(
                definition,
                DATE_FORMATS,
                null,
                "Formats of dates and times for fields without a format, separated by commas. The first that fits is used, "
                        + "and iso-8601 where none does.");
        return definition
                .define(
                        VALUE_SCHEMA,
                        ConfigDef.Type.STRING,
                        null,
                        ConfigDef.Importance.MEDIUM,
                        "The schema of the record's value in the JSON form of spooldir. Replaces fields and field.NAME.type."
                                + " The first row is the header if it has names of the schema.")
                .define(
                        KEY_SCHEMA,
                        ConfigDef.Type.STRING,
                        null,
                        ConfigDef.Importance.MEDIUM,
                        "The schema of the record's key in the same form. Replaces key.fields. Its fields are fields of the value too.")
                .define(
                        GENERATION,
                        ConfigDef.Type.BOOLEAN,
                        false,
                        ConfigDef.Importance.MEDIUM,
                        "Whether fields without a type get the type that the first rows of the file have.")
                .define(
                        GENERATED_KEY_FIELDS,
                        ConfigDef.Type.LIST,
                        List.of(),
                        ConfigDef.Importance.LOW,
                        "With schema.generation.enabled, the fields of the record's key, which is a struct.");
    }
}
