package dev.millrace.pipeline.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class StoredTextTest {

    private static final StoredText TEXT = new StoredText();

    private enum Size {
        SMALL
    }

    private record Sale(String country, LocalDate day, long shop) {}

    static Stream<Object> keys() {
        return Stream.of(
                "",
                " \"a\" ",
                "42",
                42,
                Long.MAX_VALUE,
                true,
                new BigDecimal("1.50"),
                new UUID(1, 2),
                Size.SMALL,
                LocalDate.of(2026, 1, 31),
                Instant.ofEpochSecond(1, 1),
                OffsetDateTime.parse("2026-01-31T10:00+02:00"),
                new Sale("Côte d'Ivoire", LocalDate.EPOCH, Long.MIN_VALUE),
                List.of("a", "b"),
                Bytes.wrap(new byte[] {0, -1}));
    }

    @ParameterizedTest
    @MethodSource("keys")
    void reads_the_text_of_a_key_as_that_key(Object key) {
        assertThat((Object) TEXT.parse(TEXT.key(key), key.getClass()).orElseThrow())
                .isEqualTo(key);
    }

    @Test
    void changes_no_text_to_make_it_fit() {
        assertThat(List.of("1.5", "1 2", "one", "", "9223372036854775808"))
                .allSatisfy(text -> assertThat(TEXT.parse(text, Long.class)).isEmpty());
        assertThat(TEXT.parse("0", Size.class)).isEmpty();
        assertThat(TEXT.parse("{\"country\":\"NO\",\"day\":\"2026-01-31\"}", Sale.class))
                .isEmpty();
    }

    @Test
    void shows_a_value_without_properties_as_its_own_text() {
        var value = new Object() {
            @Override
            public String toString() {
                return "opaque";
            }
        };

        assertThat(TEXT.value(value)).isEqualTo("opaque");
    }
}
