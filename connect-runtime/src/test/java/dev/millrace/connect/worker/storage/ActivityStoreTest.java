package dev.millrace.connect.worker.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.plan.WorkId;
import dev.millrace.connect.worker.answer.Activity;
import dev.millrace.rows.contract.problem.Code;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;

class ActivityStoreTest {
    private static final String TOPIC = "activities";
    private static final WorkId SINK = WorkId.of("report");

    @Test
    void an_update_keeps_the_one_before_it_that_is_not_read_back_yet() {
        var store = new ActivityStore(TOPIC);
        var producer = new MockProducer<>(false, null, new ByteArraySerializer(), new ByteArraySerializer());
        var log = new StorageLog(new MockConsumer<>("earliest"), producer, null, Map.of(TOPIC, store));

        for (String table : List.of("orders", "customers")) {
            var found = Stream.of(Code.NEEDS_REPAIR.of(table));
            assertThat(store.update(
                            log,
                            SINK,
                            before -> Activity.ofProblems(Stream.concat(before.problems().stream(), found)
                                    .toList())))
                    .isNotDone();
        }
        producer.history().forEach(sent -> store.read(new ConsumerRecord<>(TOPIC, 0, 0, sent.key(), sent.value())));

        assertThat(store.of(SINK).problems()).map(Object::toString).containsExactly("orders", "customers");
    }
}
