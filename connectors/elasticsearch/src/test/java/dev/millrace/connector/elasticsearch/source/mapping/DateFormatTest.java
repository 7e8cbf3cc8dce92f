package dev.millrace.connector.elasticsearch.source.mapping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.DateTimeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DateFormatTest {

    @ParameterizedTest
    @CsvSource({
        "strict_date_optional_time||epoch_millis, 2024-03-01, 2024-03-01T00:00:00Z",
        "strict_date_optional_time||epoch_millis, 2024-03-01T10, 2024-03-01T10:00:00Z",
        "strict_date_optional_time||epoch_millis, 2024-03-01T10:11:12.123456Z, 2024-03-01T10:11:12.123456Z",
        "strict_date_optional_time||epoch_millis, 2024-03-01T10:11:12+0130, 2024-03-01T08:41:12Z",
        "strict_date_optional_time||epoch_millis, 1709287872123, 2024-03-01T10:11:12.123Z",
        "strict_date_optional_time||epoch_millis, -86400000, 1969-12-31T00:00:00Z",
        "strict_date_optional_time||epoch_millis, 0000-01-01T00:00, 0000-01-01T00:00:00Z",
        "strict_date_optional_time||epoch_millis, -0044-03-15, -0044-03-15T00:00:00Z",
        "epoch_second, 1709287872.5, 2024-03-01T10:11:12.500Z",
        "epoch_second, 1709287872, 2024-03-01T10:11:12Z",
        "yyyy-MM-dd HH:mm:ss||basic_date, 2024-03-01 10:11:12, 2024-03-01T10:11:12Z",
        "yyyy-MM-dd HH:mm:ss||basic_date, 20240301, 2024-03-01T00:00:00Z",
        "dd/MMM/yyyy:HH:mm:ss Z, 01/Mar/2024:10:11:12 +0100, 2024-03-01T09:11:12Z",
    })
    void parses_what_elasticsearch_accepts(String format, String text, String expected) {
        assertThat(DateFormat.of(format).parse(text)).isEqualTo(expected);
    }

    @Test
    void refuses_other_text() {
        assertThatThrownBy(() -> DateFormat.of(DateFormat.DEFAULT).parse("yesterday"))
                .isInstanceOf(DateTimeException.class);
    }

    @Test
    void does_not_know_each_of_elasticsearch_s_formats() {
        assertThat(DateFormat.of("strict_week_date||epoch_millis")).isNull();
    }
}
