package dev.millrace.pipeline.expiry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.task.ConnectorOrders;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrimmingTest {

    private static final long ROW_BYTES = 100;
    private static final long ROWS_MAX = 1_000;
    private static final long BYTES_MAX = ROWS_MAX * ROW_BYTES;

    private final List<Log> logs = List.of(new Log(), new Log(), new Log());
    private final Log log = logs.get(0);
    private final Broker broker = new Broker();
    private final ConnectorOrders source = new ConnectorOrders();
    private final Trimming trimming = new Trimming(broker, source, BYTES_MAX, null);

    private static final class Log {
        long start;
        long committed;
        long position;
        long end;
    }

    private final class Broker implements Trimming.Topics {

        boolean refusesDeletion;

        @Override
        public Map<TopicPartition, Long> bytes() {
            Map<TopicPartition, Long> bytes = new HashMap<>();
            for (int i = 0; i < logs.size(); i++) {
                bytes.put(new TopicPartition("rows", i), (logs.get(i).end - logs.get(i).start) * ROW_BYTES);
            }
            bytes.values().removeIf(size -> size == 0);
            return bytes;
        }

        @Override
        public Map<TopicPartition, Trimming.Offsets> offsets(Set<TopicPartition> partitions) {
            Map<TopicPartition, Trimming.Offsets> offsets = new HashMap<>();
            for (TopicPartition partition : partitions) {
                Log found = logs.get(partition.partition());
                offsets.put(partition, new Trimming.Offsets(found.start, found.committed, found.position, found.end));
            }
            return offsets;
        }

        @Override
        public void delete(Map<TopicPartition, RecordsToDelete> arrived) {
            if (refusesDeletion) {
                throw new TimeoutException("no answer");
            }
            arrived.forEach((partition, records) -> logs.get(partition.partition()).start = records.beforeOffset());
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void a_copy_to_a_slow_target_stays_near_the_bound_and_keeps_each_uncommitted_row(long seed) {
        var random = new Random(seed);
        int sourceRowsMax = 100;
        int sinkRowsMax = 20;
        // The source goes on until the next step, and the sink commits its rows one step late.
        long keptRowsMax = ROWS_MAX + logs.size() * (sourceRowsMax + 2L * sinkRowsMax);

        for (int step = 0; step < 5_000; step++) {
            for (Log each : logs) {
                each.end += source.isHeldBack() ? 0 : random.nextInt(sourceRowsMax);
                each.committed = each.position;
                each.position = Math.min(each.end, each.position + random.nextInt(sinkRowsMax));
            }
            assertThat(logs.stream().mapToLong(each -> each.end - each.start).sum())
                    .isLessThan(keptRowsMax);
            trimming.step();
            assertThat(logs).allMatch(each -> each.start <= each.committed);
        }

        assertThat(logs).allMatch(each -> each.committed > 30 * ROWS_MAX);
    }

    @Test
    void a_small_copy_keeps_all_rows() {
        log.committed = log.position = log.end = ROWS_MAX;

        trimming.step();

        assertThat(log.start).isZero();
        assertThat(source.isHeldBack()).isFalse();
    }

    @Test
    void the_source_waits_until_the_sink_reads_and_not_until_it_commits() {
        log.end = 2 * ROWS_MAX;
        trimming.step();
        assertThat(source.isHeldBack()).isTrue();

        log.position = ROWS_MAX;
        trimming.step();

        assertThat(source.isHeldBack()).isFalse();
        assertThat(log.start).isZero();
    }

    @Test
    void the_rows_of_an_unfinished_file_go_only_after_one_notice() {
        List<Long> startsAtNotice = new ArrayList<>();
        var ofFile = new Trimming(broker, source, BYTES_MAX, () -> startsAtNotice.add(log.start));
        log.position = log.end = ROWS_MAX;
        ofFile.step();
        assertThat(startsAtNotice).isEmpty();

        for (int step = 0; step < 2; step++) {
            log.position = log.end += 2 * ROWS_MAX;
            ofFile.step();
            assertThat(log.start).isEqualTo(log.position);
        }

        assertThat(startsAtNotice).containsExactly(0L);
    }

    @Test
    void a_failed_deletion_is_repeated_and_the_source_waits_until_then() {
        log.end = 2 * ROWS_MAX;
        trimming.step();
        log.committed = log.end;

        broker.refusesDeletion = true;
        trimming.step();
        assertThat(source.isHeldBack()).isTrue();

        broker.refusesDeletion = false;
        trimming.step();
        assertThat(source.isHeldBack()).isFalse();
        assertThat(log.start).isEqualTo(log.end);
    }
}
