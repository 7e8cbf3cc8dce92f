package dev.millrace.connect.worker.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.position.PositionRecord.Posting;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;

class PositionStoreTest {

    private final MockProducer<byte[], byte[]> producer =
            new MockProducer<>(true, null, new ByteArraySerializer(), new ByteArraySerializer());

    private PositionStore worker() {
        var store = new PositionStore("positions", new PlanStore("configs", () -> {}), new StatusStore("status"), null);
        store.start(new StorageLog(new MockConsumer<>("earliest"), producer, null, Map.of()));
        return store;
    }

    private void readBack(PositionStore store, int offset) {
        ProducerRecord<byte[], byte[]> record = producer.history().get(offset);
        store.read(new ConsumerRecord<>(record.topic(), 0, offset, record.key(), record.value()));
    }

    @Test
    void own_records_behind_a_gap_are_applied_as_soon_as_it_is_read_and_only_once() {
        PositionStore store = worker();
        worker().write("other", new Posting("round", "0"));
        store.write("job", new Posting("round", "1"));
        store.write("job", new Posting("round", "2"));
        assertThat(store.image.notesOf("job")).isEmpty();

        readBack(store, 0);
        assertThat(store.image.lastOffset()).isEqualTo(2);
        store.write("job", new Posting("round", "3"));
        readBack(store, 1);

        assertThat(store.image.notesOf("job").get("round").text()).isEqualTo("3");
    }
}
