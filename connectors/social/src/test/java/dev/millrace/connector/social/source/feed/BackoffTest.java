package dev.millrace.connector.social.source.feed;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackoffTest {

    @ParameterizedTest
    @CsvSource({
        "NETWORK, 250, 750, 16000, 0",
        "SERVER, 5000, 20000, 320000, 5000",
        "RATE_LIMIT, 60000, 240000, 960000, 60000"
    })
    void grows_to_a_limit_until_a_connection_works(
            DisconnectException.Kind kind, long first, long third, long last, long afterReset) {
        var backoff = new Backoff(() -> 0);
        var failure = new DisconnectException(kind, "down", 0);

        long[] delays = LongStream.generate(() -> backoff.nextDelayMs(failure))
                .limit(100)
                .toArray();
        backoff.reset();

        assertThat(List.of(delays[0], delays[2], delays[99], backoff.nextDelayMs(failure)))
                .containsExactly(first, third, last, afterReset);
    }

    @Test
    void adds_jitter_to_the_delay_that_the_server_demands() {
        assertThat(new Backoff(() -> 1)
                        .nextDelayMs(new DisconnectException(DisconnectException.Kind.SERVER, "down", 30_000)))
                .isEqualTo(31_000);
    }
}
