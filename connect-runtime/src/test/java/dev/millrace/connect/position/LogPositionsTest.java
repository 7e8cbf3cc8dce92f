package dev.millrace.connect.position;

import static dev.millrace.connect.position.TestPositions.first;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.position.TestPositions.Writer;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LogPositionsTest {
    private final TestPositions log = new TestPositions();
    private final Writer shop = log.mirror("shop", "orders", "rates");
    private final Writer totals = log.job("totals");

    private Map<String, String> shown(String topic, long offset) {
        return new LogPositions(log.image)
                .of(ReadEnds.at(Map.of(first(topic), offset)))
                .getOrDefault(topic, Map.of());
    }

    @Test
    void a_table_is_at_the_last_position_before_its_next_change() {
        shop.note(LogPositions.except(Set.of()));
        shop.commitAt("0/1", "orders", "rates");
        shop.commitAt("0/2", "rates");
        shop.commitAt("0/3", "orders");
        shop.note(LogPositions.moved("0/4"));

        assertThat(shown("orders", 1)).isEqualTo(Map.of("shop", "0/2"));
        assertThat(shown("orders", 2)).isEqualTo(Map.of("shop", "0/4"));
    }

    @Test
    void a_view_is_at_the_positions_of_its_mirrors() {
        Writer crm = log.mirror("crm", "people");
        shop.note(LogPositions.except(Set.of()));
        crm.note(LogPositions.except(Set.of()));
        shop.commitAt("0/1", "orders");
        crm.commitAt("0-1-7", "people");
        totals.step("orders", "people");
        shop.commitAt("0/2", "orders");

        assertThat(shown("totals", 2)).isEqualTo(Map.of("shop", "0/1", "crm", "0-1-7"));
    }

    @Test
    void a_compared_table_and_its_views_have_no_position() {
        shop.note(LogPositions.except(Set.of("rates")));
        shop.commitAt("0/1", "orders", "rates");
        totals.step("orders", "rates");
        shop.note(LogPositions.except(Set.of()));

        assertThat(shown("orders", 1)).isNotEmpty();
        assertThat(shown("rates", 1)).isEmpty();
        assertThat(shown("totals", 2)).isEmpty();
    }

    @Test
    void a_position_does_not_count_if_compaction_has_removed_its_exceptions() {
        shop.commitAt("0/1", "orders");

        assertThat(shown("orders", 1)).isEmpty();
    }

    @Test
    void the_position_of_a_replaced_task_does_not_count() {
        shop.task = 2;
        shop.note(LogPositions.except(Set.of()));
        shop.commitAt("0/5", "orders");
        shop.task = 1;
        shop.note(LogPositions.moved("0/1"));
        shop.commitAt("0/1", "orders");

        assertThat(shown("orders", 1)).isEqualTo(Map.of("shop", "0/5"));
        assertThat(shown("orders", 2)).isEmpty();
    }
}
