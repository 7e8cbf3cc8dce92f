package dev.millrace.streams.runtime.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.streams.disk.MemoryBudget;
import dev.millrace.streams.disk.StateDirectory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalGlobalTableTest {

    private static final TopicPartition PARTITION = new TopicPartition("products", 0);

    private LocalGlobalTable table;

    @BeforeEach
    void load(@TempDir Path root) {
        var directory = new StateDirectory(root, new MemoryBudget(1 << 26, 1 << 26));
        table = new LocalGlobalTable("products", "catalog", "rows", directory.openGlobal("products"));
        for (int id = 0; id < LocalTables.BUSY_TAIL_MIN; id++) {
            table.store.rows().restore(key(id), new byte[1]);
        }
        table.advance(Map.of(PARTITION, LocalTables.BUSY_TAIL_MIN), 0, 60_000);
        table.onLoadEnd(PARTITION, 0);
    }

    @AfterEach
    void close() {
        table.close();
    }

    private static byte[] key(int id) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(id).array();
    }

    @Test
    void the_first_look_up_after_a_long_load_caches_only_its_own_row() {
        assertThat(table.store.rows().get(key(7))).isNotNull();
        assertThat(table.store.rows().memoryBytes()).isLessThan(1_000);
    }

    @Test
    void the_rows_are_deleted_if_the_program_fails_on_them() {
        table.checkKeys(row -> {
            throw new IllegalArgumentException("No such field");
        });

        assertThat(table.store.rows().get(key(7))).isNull();
    }

    @Test
    void the_rows_stay_if_the_schema_registry_fails() {
        assertThatThrownBy(() -> table.checkKeys(row -> {
                    throw new TimeoutException("No registry");
                }))
                .isInstanceOf(TimeoutException.class);

        assertThat(table.store.rows().get(key(7))).isNotNull();
    }
}
