package dev.millrace.connector.social.source.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpHeaders;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RateLimitsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Retry-After=7                                                                      | 7000
            Retry-After=Thu, 01 Jan 1970 00:01:00 GMT                                          | 50000
            Retry-After=soon                                                                   | 0
            Retry-After=999999999                                                              | 3600000
            x-rate-limit-remaining=0;x-rate-limit-reset=900                                    | 890000
            x-rate-limit-remaining=1;x-rate-limit-reset=900                                    | 0
            x-rate-limit-remaining=0;x-rate-limit-reset=1                                      | 0
            x-rate-limit-remaining=0;x-rate-limit-reset=900;Date=Thu, 01 Jan 1970 00:14:00 GMT | 60000
            X-RateLimit-Remaining=0;X-RateLimit-Reset=1970-01-01T00:05:00.500000Z              | 290500
            """)
    void reads_the_delay_ten_seconds_after_the_epoch(String headers, long delayMs) {
        Map<String, List<String>> values = Stream.of(headers.split(";"))
                .map(header -> header.split("="))
                .collect(Collectors.toMap(pair -> pair[0], pair -> List.of(pair[1])));

        assertThat(RateLimits.delayMs(HttpHeaders.of(values, (name, value) -> true), 10_000))
                .isEqualTo(delayMs);
    }
}
