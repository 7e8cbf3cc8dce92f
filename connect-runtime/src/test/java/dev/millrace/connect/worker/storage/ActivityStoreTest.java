package dev.millrace.connect.worker.storage;

import static org.assertj.core.api.Assertions.assertThat;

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
    private static final String SINK = "report";

    @Test
    void an_update_keeps_the_one_before_it_that_is_not_read_back_yet() {
        var store = new ActivityStore(TOPIC);
        var producer = new MockProducer<>(false, null, new ByteArraySerializer(), new ByteArraySerializer());
        var log = new StorageLog(new MockConsumer<>("earliest"), producer, null, Map.of(TOPIC, store));

        for (String table : List.of("orders", "customers")) {
            var found = Stream.of(Code.NEEDS_REPAIR.of(table));
            assertThat(store.updateRepairs(
                            log,
                            SINK,
                            before -> Stream.concat(before.stream(), found).toList()))
                    .isNotDone();
        }
        producer.history().forEach(sent -> store.read(new ConsumerRecord<>(TOPIC, 0, 0, sent.key(), sent.value())));

        assertThat(store.repairs(SINK)).map(Object::toString).containsExactly("orders", "customers");
        assertThat(producer.history().getLast().key())
                .as("the key that earlier releases read")
                .asString()
                .isEqualTo("{\"connector\":\"report\",\"task\":-2}");
    }
}
