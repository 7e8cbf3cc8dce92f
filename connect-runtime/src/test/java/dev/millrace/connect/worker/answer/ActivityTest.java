package dev.millrace.connect.worker.answer;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ActivityTest {
    private final Activity published = new Activity(
            RunState.RUNNING,
            7,
            new Activity.Flow(400, 200, 1, 30L, 1_000L, null),
            0,
            null,
            null,
            List.of(),
            List.of(),
            List.of(),
            null,
            List.of(),
            null,
            null,
            null);

    @Test
    void a_recent_rate_is_shown() {
        assertThat(published.at(4_000)).isEqualTo(published);
    }

    @Test
    void the_rate_of_a_silent_worker_falls_to_zero() {
        assertThat(published.at(12_000).flow()).isEqualTo(new Activity.Flow(400, 0, 1, 30L, 1_000L, null));
    }

    @Test
    void has_no_warnings_when_an_earlier_release_has_published_it() throws IOException {
        assertThat(new ObjectMapper()
                        .readValue("{\"state\": \"RUNNING\", \"failures\": []}", Activity.class)
                        .warnings())
                .isEmpty();
    }
}
