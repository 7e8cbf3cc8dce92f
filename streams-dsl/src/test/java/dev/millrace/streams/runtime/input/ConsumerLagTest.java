package dev.millrace.streams.runtime.input;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.config.Settings;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class ConsumerLagTest {

    private static final TopicPartition IN = new TopicPartition("in", 0);

    @Test
    void a_task_that_does_not_wait_for_slow_input_is_still_behind_it() {
        try (var consumer = new MockConsumer<byte[], byte[]>("earliest")) {
            consumer.assign(List.of(IN));
            consumer.seek(IN, 3);
            consumer.updateEndOffsets(Map.of(IN, 5L));
            var lag = new ConsumerLag(
                    consumer,
                    Settings.parse(
                            Map.of("application.id", "test", "bootstrap.servers", "none:0", "max.task.idle.ms", -1)));

            assertThat(lag.hasMore(IN)).isFalse();
            assertThat(lag.isBehind(IN)).isTrue();
        }
    }
}
