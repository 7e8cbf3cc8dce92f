package dev.millrace.operations.records.read;

import dev.millrace.connect.worker.config.RequestRefusedException;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.internals.Topic;

/** The partitions of a topic that exists. They are numbered from 0. */
public record Partitions(String topic, int count) {

    /** Asks a consumer that creates no topics. */
    public static Partitions of(Consumer<?, ?> consumer, String topic, Duration timeout) {
        List<?> found = Topic.isValid(topic) ? consumer.partitionsFor(topic, timeout) : List.of();
        if (found.isEmpty()) {
            throw RequestRefusedException.notFound(
                    "topic " + topic + " does not exist: check its name, or run millrace topics create");
        }
        return new Partitions(topic, found.size());
    }

    public void require(int partition) {
        if (partition < 0 || partition >= count) {
            throw RequestRefusedException.notFound("topic " + topic + " has no partition " + partition + ": expected "
                    + (count == 1 ? "0" : "0 to " + (count - 1)));
        }
    }
}
