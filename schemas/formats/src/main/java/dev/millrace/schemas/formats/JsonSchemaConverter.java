package dev.millrace.schemas.formats;

import static org.apache.kafka.common.config.ConfigDef.Importance.LOW;
import static org.apache.kafka.common.config.ConfigDef.Type.BOOLEAN;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.schema.SchemaLanguage;
import dev.millrace.schemas.client.LinkedSchema;
import dev.millrace.schemas.client.RegistryConfig;
import dev.millrace.schemas.client.Subject;
import dev.millrace.schemas.formats.json.GeneratedSchema;
import dev.millrace.schemas.formats.json.JsonMapping;
import dev.millrace.schemas.formats.json.JsonSchema;
import dev.millrace.schemas.formats.json.JsonSchemaLanguage;
import dev.millrace.schemas.formats.type.PayloadCodec;
import java.util.function.Function;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/** Converts keys or values to JSON with a JSON Schema in Confluent's wire format, and back. Its settings have the names of Confluent's converter. */
@SuppressWarnings("NullAway.Init") // A plugin is configured after its construction.
public final class JsonSchemaConverter extends RegistryConverter {

    private static final String OPEN = "object.additional.properties";
    private static final String REQUIRED = "use.optional.for.nonrequired";
    private static final String NULLS = "oneof.for.nullables";
    private static final String DECIMALS = "decimal.format";
    private static final String KEEP_NULLS = "ignore.default.for.nullables";
    private static final String VALIDATE = "json.fail.invalid.schema";

    private final JsonSchemaLanguage language = new JsonSchemaLanguage();
    private JsonMapping mapping;

    public JsonSchemaConverter() {
        super(SchemaLanguage.JSON);
    }

    @Override
    public ConfigDef config() {
        return withUnsupported(RegistryConfig.definition(), "generalized.sum.type.support")
                .define(
                        OPEN,
                        BOOLEAN,
                        true,
                        LOW,
                        "Whether the objects of a written schema allow further properties. Only a closed one can get a new field at the level BACKWARD.")
                .define(
                        REQUIRED,
                        BOOLEAN,
                        false,
                        LOW,
                        "Whether a written schema lists the fields that are not optional as required.")
                .define(
                        NULLS,
                        BOOLEAN,
                        true,
                        LOW,
                        "Whether an optional field is a oneOf with null. If not, a null is left out.")
                .define(
                        KEEP_NULLS,
                        BOOLEAN,
                        true,
                        LOW,
                        "Whether the null of an optional field stays null. If not, the field's default is written.")
                .define(VALIDATE, BOOLEAN, false, LOW, "Whether a record that breaks its schema is a bad record.")
                .define(
                        DECIMALS,
                        ConfigDef.Type.STRING,
                        "BASE64",
                        ConfigDef.CaseInsensitiveValidString.in("BASE64", "NUMERIC"),
                        LOW,
                        "How a decimal is written: its digits in Base64, or as a number. Both are read.");
    }

    @Override
    void configure(RegistryConfig config) {
        mapping = new JsonMapping(
                config.getBoolean(OPEN),
                config.getBoolean(REQUIRED),
                config.getBoolean(NULLS),
                config.getString(DECIMALS).equalsIgnoreCase("NUMERIC"),
                config.getBoolean(KEEP_NULLS),
                config.getBoolean(VALIDATE));
    }

    @Override
    PayloadCodec.Reader reader(String topic, LinkedSchema written) {
        return language.parse(written.text(), written.references()).reader(mapping);
    }

    @Override
    Writing writing(@Nullable Schema schema, Function<String, Subject> subjectOfName) throws ValueException {
        Subject subject =
                subjectOfName.apply(schema == null || schema.name() == null ? "ConnectDefault" : schema.name());
        LinkedSchema prescribed = subject.prescribed();
        if (prescribed != null) {
            return new Writing(
                    language.parse(prescribed.text(), prescribed.references()).writer(schema, mapping, true),
                    prescribed::id);
        }
        JsonSchema own = GeneratedSchema.of(schema, mapping);
        return new Writing(own.writer(schema, mapping, false), () -> subject.idOf(own.canonicalText()));
    }
}
