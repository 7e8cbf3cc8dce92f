package dev.millrace.connector.roundtrip;

import static dev.millrace.connector.roundtrip.Database.COLUMN;

import dev.millrace.connect.json.ExactJsonConverter;
import dev.millrace.schemas.converter.AvroConverter;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.storage.Converter;

/** The converter between a source and a sink. */
enum Format {
    WITH_SCHEMAS,
    PLAIN,
    AVRO,
    /** Avro in a subject whose first version has another type for the column, so that the registry refuses the row's. */
    WIDENED_AVRO;

    boolean isAvro() {
        return this == AVRO || this == WIDENED_AVRO;
    }

    /** Returns a converter for the rows of a new topic. */
    Converter converter(String topic, Schema row) {
        Converter converter = isAvro() ? new AvroConverter() : new ExactJsonConverter();
        converter.configure(settings(), false);
        if (this == WIDENED_AVRO) {
            Struct earlier = rowOfAnotherType(row);
            converter.fromConnectData(topic, earlier.schema(), earlier);
        }
        return converter;
    }

    private Map<String, String> settings() {
        return switch (this) {
            case WITH_SCHEMAS -> Map.of();
            case PLAIN -> Map.of("schemas.enable", "false", "decimal.format", "NUMERIC");
            case AVRO, WIDENED_AVRO -> Map.of("schema.registry.url", RealRegistry.url());
        };
    }

    private static Struct rowOfAnotherType(Schema row) {
        boolean isBoolean = row.field(COLUMN).schema().type() == Schema.Type.BOOLEAN;
        Schema other = isBoolean ? Schema.OPTIONAL_STRING_SCHEMA : Schema.OPTIONAL_BOOLEAN_SCHEMA;
        return new Struct(
                SchemaBuilder.struct().name(row.name()).field(COLUMN, other).build());
    }
}
