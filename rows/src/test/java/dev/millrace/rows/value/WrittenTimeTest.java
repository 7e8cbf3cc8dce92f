package dev.millrace.rows.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WrittenTimeTest {

    @Test
    void reads_an_instant_with_and_without_its_zone() {
        new Random(1).longs(1000, 0, 250_000_000_000_000L).forEach(this::requireBothForms);
        requireBothForms(0);
    }

    private void requireBothForms(long epochMs) {
        Instant instant = Instant.ofEpochMilli(epochMs);
        LocalDateTime local = LocalDateTime.ofInstant(instant, ZoneOffset.UTC);
        String text = instant.toString();

        assertThat(WrittenTime.ofIso(text)).isEqualTo(new WrittenTime(local, ZoneOffset.UTC));
        assertThat(WrittenTime.ofIso(text.replace('T', ' ').replace("Z", ""))).isEqualTo(new WrittenTime(local, null));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"2024-02-30T10:00:00Z", "2024-02-01T24:00:01", "2024-02-01T10:0x:00", "2024-02-01_10:00:00"})
    void refuses_text_that_only_resembles_a_time(String text) {
        assertThatThrownBy(() -> WrittenTime.ofIso(text)).isInstanceOf(DateTimeException.class);
    }
}
