package dev.millrace.streams.record.topic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.millrace.schemas.client.Registry;
import dev.millrace.schemas.client.RegistryConfig;
import dev.millrace.schemas.client.WireFormat;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A key with other bytes would go to another partition, and compaction would keep its older row. */
class ReleasedBytesTest {

    record Key(
            @JsonProperty("😀") String text,
            short small,
            double real,
            BigDecimal exact,
            UUID id,
            Instant at,
            LocalDateTime local,
            LocalDate day,
            LocalTime time,
            Duration took,
            Map<Integer, List<Float>> parts) {}

    private static final Key KEY = new Key(
            "😀",
            (short) -300,
            Double.longBitsToDouble(-1),
            new BigDecimal("12.50"),
            new UUID(1, -1),
            Instant.parse("2024-03-01T10:00:00.5Z"),
            LocalDateTime.parse("2024-03-01T10:00:00.5"),
            LocalDate.of(2024, 3, 1),
            LocalTime.NOON,
            Duration.ofNanos(-1),
            Map.of(1, Arrays.asList(9.8f, null)));

    @ParameterizedTest
    @EnumSource(names = {"CONNECT_JSON", "JSON", "AVRO"})
    void a_key_has_the_bytes_and_the_schema_that_a_released_version_wrote(Format format) throws IOException {
        try (var expected =
                getClass().getResourceAsStream("key-" + format.name().toLowerCase(Locale.ROOT) + ".txt")) {
            assertThat(written(format)).isEqualTo(new String(expected.readAllBytes(), UTF_8));
        }
    }

    static String written(Format format) {
        Map<String, Object> settings = Map.of(RegistryConfig.URL, "mock://released-bytes");
        var headers = new RecordHeaders();
        byte[] bytes = new TopicFormat(format, settings)
                .serde(Key.class, true)
                .serializer()
                .serialize("keys", headers, KEY);
        if (format == Format.AVRO) {
            return HexFormat.of().formatHex(bytes, WireFormat.PREFIX_BYTES, bytes.length) + "\n"
                    + new RegistryConfig(settings)
                            .registry()
                            .version("keys-key", Registry.LATEST)
                            .text() + "\n";
        }
        return new String(bytes, UTF_8) + "\n"
                + Stream.of(headers.toArray())
                        .map(header -> new String(header.value(), UTF_8) + "\n")
                        .collect(Collectors.joining());
    }
}
