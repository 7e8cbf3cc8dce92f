package dev.millrace.pipeline.expiry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.pipeline.graph.Account;
import dev.millrace.pipeline.graph.JobTopics;
import dev.millrace.pipeline.graph.Subscriber;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class ReadersTest {

    private static final TopicPartition CLICKS = new TopicPartition("clicks", 0);
    private static final TopicPartition OTHER = new TopicPartition("other", 0);
    private static final Subscriber NAMED = Subscriber.ofSink("a", Map.of("topics", "clicks"));
    private static final Subscriber PATTERN = Subscriber.ofSink("b", Map.of("topics.regex", "c.*"));
    private static final Subscriber UNKNOWN = Subscriber.withUnknownTopics("c", Account.Kind.JOB, "c");

    @Test
    void the_slowest_reader_decides() {
        assertThat(new Readers(Map.of(NAMED, Map.of(CLICKS, 9L), PATTERN, Map.of(CLICKS, 4L))).needed(CLICKS))
                .isEqualTo(4);
    }

    @Test
    void a_reader_without_a_commit_needs_everything() {
        assertThat(new Readers(Map.of(NAMED, Map.of(CLICKS, 9L), PATTERN, Map.of())).needed(CLICKS))
                .isZero();
    }

    @Test
    void an_offset_in_a_topic_that_a_sink_has_left_holds_nothing() {
        assertThat(new Readers(Map.of(NAMED, Map.of(OTHER, 1L))).needed(OTHER)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void a_reader_of_unknown_topics_holds_all_until_its_commits_show_them() {
        assertThat(new Readers(Map.of(UNKNOWN, Map.of())).needed(CLICKS)).isZero();

        var readers = new Readers(Map.of(UNKNOWN, Map.of(CLICKS, 3L)));
        assertThat(readers.needed(CLICKS)).isEqualTo(3);
        assertThat(readers.needed(new TopicPartition("clicks", 1))).isZero();
        assertThat(readers.needed(OTHER)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void a_global_table_needs_everything() {
        Set<String> clicks = Set.of("clicks");
        Subscriber job = Subscriber.ofJob(
                "j", "j", new JobTopics(clicks, List.of(), Set.of(), clicks, clicks, false, Map.of(), Set.of(), false));

        assertThat(new Readers(Map.of(job, Map.of(OTHER, 1L))).needed(CLICKS)).isZero();
    }
}
