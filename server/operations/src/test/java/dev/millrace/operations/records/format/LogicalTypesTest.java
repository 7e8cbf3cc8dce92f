package dev.millrace.operations.records.format;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.Zeros;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.type.ValueType;
import dev.millrace.streams.record.topic.TopicFormat;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.storage.Converter;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Sends each logical type through both converters, to a job and to the console. A new type needs no line here. */
@Tag("long")
class LogicalTypesTest {

    private static final Map<String, String> REGISTRY = Map.of("schema.registry.url", "mock://logical-types");
    private static final Codecs CODECS = new Codecs(REGISTRY);

    record Row(Object value) {}

    @AfterAll
    static void close() {
        CODECS.close();
    }

    /** Zero would hide a wrong unit. */
    private static Object sample(ValueType type) {
        return switch (type) {
            case DECIMAL -> new BigDecimal("-12345678901234567890");
            case DATE -> LocalDate.parse("2024-02-29");
            case TIME -> LocalTime.parse("10:15:30.123");
            case TIME_WITH_ZONE -> OffsetTime.parse("10:15:30.123+02:00");
            case TIMESTAMP -> Instant.parse("1969-02-28T10:15:30.123Z");
            case LOCAL_TIMESTAMP -> LocalDateTime.parse("2024-02-29T10:15:30.123");
            case DURATION -> Duration.ofMillis(1_234);
            case BYTES -> new byte[] {1, 2, 3};
            default -> Zeros.of(type);
        };
    }

    @ParameterizedTest
    @EnumSource
    void each_adapter_gives_the_value_that_was_written(LogicalType type) throws ValueException {
        Schema field = ConnectTypes.builder(type).build();
        Schema schema = SchemaBuilder.struct().field("value", field).build();
        Object sample = sample(type.valueType());
        String text = ConnectValues.toText(sample);
        Struct row = new Struct(schema).put("value", ConnectValues.toConnect(field, sample));
        String topic = type.name();
        var job = new TopicFormat(dev.millrace.streams.record.topic.Format.AVRO, REGISTRY).serde(Row.class, false);

        for (Converter converter : List.of(CODECS.avro(Part.VALUE, Map.of()), Codecs.json(Part.VALUE, true))) {
            byte[] bytes = converter.fromConnectData(topic, schema, row);
            Payload shown = CODECS.decoder(Format.AUTO, Format.AUTO)
                    .show(new ConsumerRecord<>(topic, 0, 0, null, bytes))
                    .value();

            assertThat(converter.toConnectData(topic, bytes).value()).isEqualTo(row);
            assertThat(ConnectValues.toText(
                            job.deserializer().deserialize(topic, bytes).value()))
                    .isEqualTo(text);
            assertThat(shown.text().replace("\"", "")).isEqualTo("{value:" + text + "}");
            assertThat(new PayloadEncoder(topic, Part.VALUE, CODECS, Assertions::fail)
                            .encode(shown, new RecordHeaders()))
                    .isEqualTo(bytes);
        }
    }
}
