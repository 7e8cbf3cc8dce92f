package dev.millrace.connect.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.task.ConnectorLedger.Totals;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PartitionLedgerTest {

    private final PartitionLedger ledger = new PartitionLedger(10);

    private void read(long first, long end) {
        LongStream.range(first, end).forEach(ledger::onRead);
    }

    @Test
    void counts_records_and_not_the_offsets_of_markers_between_them() {
        read(10, 13);
        read(20, 22);

        assertThat(ledger.totals()).isEqualTo(new Totals(5, 0, 0, 0));
    }

    @Test
    void does_not_count_the_records_of_an_earlier_process() {
        ledger.onSeek(8);
        read(8, 12);
        ledger.onSetAside(9);

        assertThat(ledger.totals()).isEqualTo(new Totals(2, 0, 0, 0));
    }

    @Test
    void counts_records_that_a_seek_has_passed_when_they_are_read_after_all() {
        ledger.onSeek(15);
        read(15, 20);
        assertThat(ledger.totals()).isEqualTo(new Totals(5, 0, 0, 5));

        ledger.onSeek(10);
        read(10, 20);
        assertThat(ledger.totals()).isEqualTo(new Totals(10, 0, 0, 0));
    }

    @Test
    void counts_a_log_that_is_shorter_than_the_position_from_its_start() {
        read(0, 3);

        assertThat(ledger.totals().read()).isEqualTo(3);
    }

    @Test
    void counts_each_of_many_failed_records_once_in_any_order_and_after_a_rewind() {
        read(10, 5_010);
        LongStream.range(10, 5_010).forEach(offset -> ledger.onSetAside(5_019 - offset));
        ledger.onSeek(10);
        read(10, 5_010);
        LongStream.range(10, 5_010).forEach(ledger::onSetAside);

        assertThat(ledger.totals()).isEqualTo(new Totals(5_000, 0, 5_000, 0));
    }

    @Test
    void counts_the_distinct_records_of_any_sequence_of_seeks() {
        for (int seed = 0; seed < 200; seed++) {
            var random = new Random(seed);
            var counted = new PartitionLedger(0);
            Set<Long> distinct = new HashSet<>();
            for (int seek = 0; seek < 30; seek++) {
                long from = random.nextInt(300);
                counted.onSeek(from);
                for (long offset = from; offset < from + random.nextInt(40); offset++) {
                    if (offset % 7 != 0) { // A transaction marker.
                        assertThat(counted.onRead(offset)).as("seed %d", seed).isEqualTo(distinct.add(offset));
                    }
                }
            }
            assertThat(counted.totals().read()).as("seed %d", seed).isEqualTo(distinct.size());
        }
    }
}
