package dev.millrace.operations.cluster.topics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TopicSummaryTest {
    @Test
    void counts_the_topics_of_workers_and_runs_as_internal() {
        assertThat(Stream.of(
                        "connect-status-activity",
                        "millrace-card-fraud-configs",
                        "millrace-card-fraud-configs-history",
                        "millrace-card-fraud-configs-alerts-payments",
                        "millrace-card-fraud-offsets",
                        "millrace-card-fraud-status",
                        "millrace-card-fraud-status-activity"))
                .allMatch(name -> TopicSummary.named(name).internal());
    }

    @Test
    void counts_similar_names_as_ordinary() {
        assertThat(Stream.of("order-status", "device-configs", "millrace-orders", "connect-events"))
                .noneMatch(name -> TopicSummary.named(name).internal());
    }
}
