package dev.millrace.rows.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SourceTimeTest {
    private final SourceTime early = new SourceTime(20, Map.of("rates", 10L));

    @Test
    void a_topic_without_new_evidence_keeps_its_earlier_time() {
        SourceTime late = new SourceTime(30).without(Stream.of("rates", "orders"));

        assertThat(late.max(early)).isEqualTo(new SourceTime(30, Map.of("rates", 10L, "orders", 20L)));
    }

    @Test
    void a_topic_that_has_caught_up_is_listed_no_more() {
        assertThat(early.max(new SourceTime(30))).isEqualTo(new SourceTime(30));
    }

    @Test
    void the_earlier_time_is_chosen_for_each_topic() {
        assertThat(early.min(new SourceTime(15))).isEqualTo(new SourceTime(15, Map.of("rates", 10L)));
    }
}
