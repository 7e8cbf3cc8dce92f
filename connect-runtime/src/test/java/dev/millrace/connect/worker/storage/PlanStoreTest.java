package dev.millrace.connect.worker.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connect.plan.PlanCommand;
import dev.millrace.connect.plan.TargetState;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;

class PlanStoreTest {

    private final PlanStore store = new PlanStore("configs", () -> {});
    private long nextOffset;
    private final ConfigWriter writer = decide -> decide.get()
            .forEach(record ->
                    store.read(new ConsumerRecord<>("configs", 0, nextOffset++, record.key(), record.value())));

    private static PlanStore.Batch creation(String author) {
        return new PlanStore.Batch(
                List.of(new PlanCommand.CreateConnector(
                        "orders", Map.of("name", "orders", "author", author), TargetState.RUNNING)),
                List.of());
    }

    @Test
    void decides_a_batch_again_after_a_write_that_has_arrived_meanwhile() {
        store.executeAll(writer, () -> {
            if (store.image().connector("orders") != null) {
                return PlanStore.Batch.EMPTY;
            }
            store.executeAll(writer, () -> creation("other"));
            return creation("this");
        });

        assertThat(store.image().connector("orders").config()).containsEntry("author", "other");
    }

    @Test
    void refuses_a_batch_that_contradicts_the_plan() {
        store.executeAll(writer, () -> creation("other"));

        assertThatThrownBy(() -> store.executeAll(writer, () -> creation("this")))
                .hasMessage("Connector orders already exists");
    }
}
