package dev.millrace.streams.operator.rank;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.Test;

class RowIdTest {

    /** A group keeps its rows in sorted sets, which would lose one of the two. */
    @Test
    void orders_the_rows_that_two_partitions_have_for_one_key_and_window() {
        Bytes name = Bytes.wrap(new byte[] {1});
        assertThat(new RowId(name, 0, 10, name)).isLessThan(new RowId(name, 1, 10, name));
    }
}
