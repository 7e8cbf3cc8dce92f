package dev.millrace.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares Millrace's responses to group requests with those of Apache Kafka, which {@link GroupComparisonClient#main}
 * has recorded.
 */
class GroupComparisonTest {

    @Test
    void millrace_answers_group_requests_as_kafka_does(@TempDir Path directory) throws Exception {
        String recorded;
        try (InputStream file = getClass().getResourceAsStream("groups-of-kafka-4.3.1.txt")) {
            recorded = new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.UTF_8);
        }
        try (RunningBroker broker = RunningBroker.in(directory);
                GroupComparisonClient dialogue = new GroupComparisonClient(broker.bootstrapServers())) {
            assertThat(dialogue.all()).isEqualTo(recorded);
        }
    }
}
