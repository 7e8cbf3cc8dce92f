package dev.millrace.schemas.serde;

import static org.apache.kafka.common.config.ConfigDef.Importance.LOW;
import static org.apache.kafka.common.config.ConfigDef.Importance.MEDIUM;

import dev.millrace.schemas.client.RegistryConfig;
import java.util.List;
import java.util.Map;
import org.apache.avro.Conversions;
import org.apache.avro.data.TimeConversions;
import org.apache.avro.generic.GenericData;
import org.apache.avro.specific.SpecificData;
import org.apache.avro.specific.SpecificRecord;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/** The settings of the serializer and the deserializer, with Confluent's names. */
final class SerdeConfig extends RegistryConfig {

    static final String SPECIFIC_READER = "specific.avro.reader";
    static final String KEY_TYPE = "specific.avro.key.type";
    static final String VALUE_TYPE = "specific.avro.value.type";
    static final String LOGICAL_TYPES = "avro.use.logical.type.converters";
    static final String REMOVE_JAVA_PROPERTIES = "avro.remove.java.properties";
    static final String FAIL_ON_TRAILING_DATA = "avro.fail.on.trailing.data";

    private static final ConfigDef DEFINITION = definition()
            .define(
                    SPECIFIC_READER,
                    ConfigDef.Type.BOOLEAN,
                    false,
                    MEDIUM,
                    "Whether records are read as generated classes.")
            .define(
                    KEY_TYPE,
                    ConfigDef.Type.CLASS,
                    null,
                    LOW,
                    "The generated class of keys, whatever their schema's name.")
            .define(
                    VALUE_TYPE,
                    ConfigDef.Type.CLASS,
                    null,
                    LOW,
                    "The generated class of values, whatever their schema's name.")
            .define(
                    LOGICAL_TYPES,
                    ConfigDef.Type.BOOLEAN,
                    false,
                    MEDIUM,
                    "Whether generic records hold BigDecimal, UUID and the types of java.time.")
            .define(
                    REMOVE_JAVA_PROPERTIES,
                    ConfigDef.Type.BOOLEAN,
                    false,
                    LOW,
                    "Whether schemas are registered and looked up without avro.java.string.")
            .define(
                    FAIL_ON_TRAILING_DATA,
                    ConfigDef.Type.BOOLEAN,
                    true,
                    LOW,
                    "Whether bytes after the datum make a record bad.");

    SerdeConfig(Map<String, ?> settings) {
        super(DEFINITION, settings);
    }

    /** Returns the generated class that all records are read as, if the settings name one. */
    @Nullable
    Class<?> readerClass(boolean isKey) {
        String setting = isKey ? KEY_TYPE : VALUE_TYPE;
        Class<?> type = getClass(setting);
        if (type != null && !SpecificRecord.class.isAssignableFrom(type)) {
            throw new ConfigException(setting, type.getName(), "name a class that Avro has generated for a record");
        }
        return type;
    }

    /** Adds the conversions of logical types to a model for generic records, if the settings ask for them. */
    <D extends GenericData> D withLogicalTypes(D model) {
        if (getBoolean(LOGICAL_TYPES)) {
            // Avro's shared model has those of its release, except for decimals. Before 1.12 it has none.
            SpecificData.get().getConversions().forEach(model::addLogicalTypeConversion);
            List.of(
                            new Conversions.DecimalConversion(),
                            new Conversions.UUIDConversion(),
                            new TimeConversions.DateConversion(),
                            new TimeConversions.TimeMillisConversion(),
                            new TimeConversions.TimeMicrosConversion(),
                            new TimeConversions.TimestampMillisConversion(),
                            new TimeConversions.TimestampMicrosConversion(),
                            new TimeConversions.LocalTimestampMillisConversion(),
                            new TimeConversions.LocalTimestampMicrosConversion())
                    .forEach(model::addLogicalTypeConversion);
        }
        return model;
    }
}
