package dev.millrace.connector.jdbc.mysql.log;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PlaceTest {

    @Test
    void files_are_ordered_by_their_numbers() {
        assertThat(new Place("log.999999", 900).isBefore(new Place("log.1000000", 4)))
                .isTrue();
    }

    @Test
    void an_offset_grows_beyond_32_bits() {
        Event event = new Event(0, Event.XID, 1, 31, 21, 0, new Bytes(new byte[0]));

        assertThat(new Place("log.1", (1L << 32) - 10).behind(event).offset()).isEqualTo((1L << 32) + 21);
    }
}
