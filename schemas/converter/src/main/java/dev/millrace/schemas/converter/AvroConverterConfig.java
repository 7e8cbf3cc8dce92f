package dev.millrace.schemas.converter;

import static org.apache.kafka.common.config.ConfigDef.Importance.LOW;
import static org.apache.kafka.common.config.ConfigDef.Type.BOOLEAN;

import dev.millrace.schemas.client.RegistryConfig;
import dev.millrace.schemas.converter.type.MappingOptions;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/** The converter's settings, with Confluent's names. */
final class AvroConverterConfig extends RegistryConfig {

    private static final String METADATA = "connect.meta.data";
    private static final String ENHANCED = "enhanced.avro.schema.support";
    private static final String SCRUB_NAMES = "scrub.invalid.names";
    private static final String KEEP_NULLS = "ignore.default.for.nullables";
    private static final String OPTIONAL_KEYS = "allow.optional.map.keys";
    private static final String FLATTEN_UNIONS = "flatten.singleton.unions";

    /** Confluent's switches that would change the result. They are defined, so that validation refuses them. */
    private static final List<String> UNSUPPORTED =
            List.of("generalized.sum.type.support", "discard.type.doc.default", "schema.backup.enabled");

    AvroConverterConfig(Map<String, ?> settings) {
        super(converterDefinition(), settings);
    }

    static ConfigDef converterDefinition() {
        ConfigDef definition = definition()
                .define(
                        METADATA,
                        BOOLEAN,
                        true,
                        LOW,
                        "Whether Avro schemas carry the names, versions, parameters and defaults of Connect schemas.")
                .define(
                        ENHANCED,
                        BOOLEAN,
                        false,
                        LOW,
                        "Whether enums are written as enums, and the fields for a union's branches have full names.")
                .define(
                        SCRUB_NAMES,
                        BOOLEAN,
                        false,
                        LOW,
                        "Whether field names that Avro forbids change for good, by Confluent's rule.")
                .define(
                        KEEP_NULLS,
                        BOOLEAN,
                        true,
                        LOW,
                        "Whether the null of an optional field stays null. If not, the field's default is written.")
                .define(
                        OPTIONAL_KEYS,
                        BOOLEAN,
                        false,
                        LOW,
                        "Whether a map whose keys are optional strings is an Avro map.")
                .define(FLATTEN_UNIONS, BOOLEAN, true, LOW, "Whether a union of one type is read as that type.");
        for (String name : UNSUPPORTED) {
            definition.define(name, BOOLEAN, false, AvroConverterConfig::requireOff, LOW, "Must be false.");
        }
        return definition;
    }

    MappingOptions mapping() {
        return new MappingOptions(
                getBoolean(METADATA),
                getBoolean(ENHANCED),
                getBoolean(SCRUB_NAMES),
                getBoolean(KEEP_NULLS),
                getBoolean(OPTIONAL_KEYS),
                getBoolean(FLATTEN_UNIONS));
    }

    private static void requireOff(String name, Object value) {
        if (Boolean.TRUE.equals(value)) {
            throw new ConfigException(name + " is not supported: remove the setting");
        }
    }
}
