package dev.millrace.operations.cluster.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.operations.cluster.Ranges;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class OffsetMoveTest {
    @Test
    void says_that_a_shift_stops_at_an_end() {
        assertThat(move(new Place.Shift(-100), 15L))
                .isEqualTo(new OffsetMove("t", 0, 15L, 10, -5L, "stops at the start"));
        assertThat(move(new Place.Shift(100), 15L)).isEqualTo(new OffsetMove("t", 0, 15L, 20, 5L, "stops at the end"));
    }

    @Test
    void counts_from_the_start_when_the_offset_has_expired() {
        assertThat(move(new Place.Shift(2), 3L)).isEqualTo(new OffsetMove("t", 0, 3L, 12, 2L, null));
    }

    @Test
    void moves_to_the_end_for_a_time_after_the_last_record() {
        assertThat(move(new Place.Time(1), null))
                .isEqualTo(new OffsetMove("t", 0, null, 20, null, "no record at or after that time"));
    }

    @Test
    void refuses_an_offset_outside_the_partition() {
        assertThatThrownBy(() -> move(new Place.Offset(21), 15L))
                .hasMessage("offset 21 is outside partition 0 of topic t: choose one from 10 to 20");
    }

    private static OffsetMove move(Place place, @Nullable Long from) {
        return OffsetMove.to(place, new TopicPartition("t", 0), from, new Ranges.Range(10, 20), -1);
    }
}
