package dev.millrace.connector.elasticsearch.source.reading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PositionTest {

    private final Shard shard = new Shard("all-orders", true, "orders-1", "u1", 2, 3, List.of("orders-0"));

    @Test
    void is_stored_in_an_offset() {
        Position position = new Position(17L, 5, List.of("a,b", "%c d"));
        assertThat(Position.of(position.toOffset(shard), "u1", true)).isEqualTo(position);
        assertThat(Position.of(new Position(null, 5).toOffset(shard), "u1", false))
                .isEqualTo(new Position(null, 5));
    }

    @Test
    void does_not_count_in_a_new_index_of_the_same_name() {
        assertThat(Position.of(new Position(17L, 5).toOffset(shard), "u2", true))
                .isNull();
    }

    @Test
    void can_be_set_by_hand_to_all_documents_from_a_value_on() {
        assertThat(Position.of(Map.of("value", 17), "u1", true)).isEqualTo(new Position(17L, -1));
    }

    @Test
    void of_another_kind_is_refused() {
        assertThatThrownBy(() -> Position.of(Map.of("seq_no", 5), "u1", true)).hasMessageContaining("{\"value\": 17}");
        assertThatThrownBy(() -> Position.of(Map.of("value", 17), "u1", false))
                .hasMessageContaining("{\"seq_no\": 17}");
        assertThatThrownBy(() -> Position.of(Map.of("value", 17, "line", 1), "u1", true))
                .hasMessageContaining("not {");
    }

    @Test
    void a_shard_is_text_in_a_task_s_settings() {
        assertThat(Shard.parse(shard.toText())).isEqualTo(shard);
        assertThat(shard.target()).isEqualTo("all-orders");
        assertThat(Shard.parse("orders-1/2/u1/alias/all-orders").partition()).isEqualTo(shard.partition());
    }

    @Test
    void without_ids_covers_all_documents_with_its_sequence_number() {
        Position tied = new Position(null, 5, List.of("b"));
        assertThat(tied.isAfter(Position.of(Map.of("seq_no", 5, "uuid", "u1"), "u1", false)))
                .isFalse();
        assertThat(tied.isAfter(new Position(null, 5, List.of("a")))).isTrue();
    }
}
