package dev.millrace.connect.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WarningsTest {

    private final Warnings warnings = new Warnings();

    @Test
    void keeps_each_text_once() {
        warnings.add("a", "first", null);
        warnings.add("b", "second", null);
        warnings.add("a", "first", null);

        assertThat(warnings.lines()).containsExactly("first", "second");
    }

    @Test
    void leaves_room_beside_a_logger_that_warns_of_each_record() {
        IntStream.range(0, 1_000).forEach(row -> warnings.add("noisy", "row " + row, null));
        warnings.add("quiet", "check the zone", null);

        assertThat(warnings.lines()).hasSize(10).endsWith("check the zone", Warnings.MORE);
    }

    @Test
    void an_outage_takes_only_its_own_warnings_with_it() {
        warnings.add("a", "Will reconnect", new ConnectException());
        warnings.add("a", "No luck with the query (Connection refused), will retry", null);
        warnings.add("a", "12 records are lost", null);
        warnings.add("a", "A value is rounded", new ArithmeticException());

        warnings.endOutage(List.of("can't read orders: Connection refused (SQLException)"));

        assertThat(warnings.lines()).containsExactly("12 records are lost", "A value is rounded");
    }

    @Test
    void is_bounded_in_number_and_length() {
        IntStream.range(0, 1_000).forEach(logger -> warnings.add("l" + logger, logger + "x".repeat(10_000), null));

        assertThat(warnings.lines()).hasSize(21).allMatch(line -> line.length() < 510);
    }
}
