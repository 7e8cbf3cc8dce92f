package dev.millrace.streams.runtime.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.config.StateSettings;
import dev.millrace.streams.disk.MemoryBudget;
import dev.millrace.streams.disk.StateDirectory;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.process.schedule.Clock;
import dev.millrace.streams.runtime.commit.DeliveredOffsets;
import dev.millrace.streams.state.table.ByteTable;
import dev.millrace.streams.state.table.TableOwner;
import java.nio.file.Path;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Specifies the tables without a changelog. */
class LocalTablesTest {

    private static final byte[] KEY = {1};
    private static final long INTERVAL_MS = 1000;

    @TempDir
    Path root;

    private long nowMs;
    private final TaskSlot slot = new TaskSlot(new TaskId(0, 0));
    private LocalTables tables;

    private record Owner(String name, String layout) implements TableOwner {
        @Override
        public void onResume(byte[] attributes) {}

        @Override
        public byte[] prepareCheckpoint() {
            return new byte[0];
        }
    }

    @BeforeEach
    void createTables() {
        var clock = new Clock() {
            @Override
            public long nowMs() {
                return nowMs;
            }

            @Override
            public long roughlyNowMs() {
                return nowMs;
            }
        };
        var budget = new MemoryBudget(1 << 26, 1 << 26);
        tables = new LocalTables(
                new StateDirectory(root, budget), budget.open(1), new StateSettings(1 << 26, INTERVAL_MS, 0), clock);
    }

    private ByteTable reopen(String layout) {
        tables.close(slot);
        ByteTable table = tables.open(slot, null, new Owner("counts", layout));
        tables.resumeUnlogged(slot);
        return table;
    }

    @Test
    void a_close_saves_changes_that_came_without_input() {
        reopen("rows").put(KEY, new byte[] {2});
        tables.onCommit(new DeliveredOffsets(), true);
        assertThat(reopen("rows").get(KEY)).containsExactly(2);
    }

    @Test
    void an_abort_goes_back_to_the_last_commit_after_the_interval() {
        ByteTable table = reopen("rows");
        table.put(KEY, new byte[] {2});
        slot.committed.put(new TopicPartition("in", 0), 1L);
        nowMs += INTERVAL_MS;
        tables.onCommit(new DeliveredOffsets(), false);
        table.put(KEY, new byte[] {3});
        assertThat(reopen("rows").get(KEY)).containsExactly(2);
    }

    @Test
    void a_store_of_another_type_starts_empty() {
        reopen("rows").put(KEY, new byte[] {2});
        tables.onCommit(new DeliveredOffsets(), true);
        assertThat(reopen("windows").get(KEY)).isNull();
    }
}
