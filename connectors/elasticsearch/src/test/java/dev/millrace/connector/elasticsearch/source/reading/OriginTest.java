package dev.millrace.connector.elasticsearch.source.reading;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OriginTest {

    private final Map<Map<String, String>, Map<String, Object>> offsets = new HashMap<>();

    private static Position at(long seqNo, String id) {
        return new Position(null, seqNo, List.of(id));
    }

    private void store(int number, int count, Position position) {
        Shard shard = new Shard("all", true, "old", "u1", number, count, List.of());
        offsets.put(shard.partition(), position.toOffset(shard));
    }

    private Origin origin(int number, int count, Position... found) {
        Shard successor = new Shard("all", true, "new", "u2", number, count, List.of("never-read", "old"));
        Origin origin = Origin.of(successor, false, partitions -> {
            Map<Map<String, String>, Map<String, Object>> some = new HashMap<>(offsets);
            some.keySet().retainAll(partitions);
            return some;
        });
        return origin == null
                ? null
                : origin.confirmedBy(List.of(found).stream()
                        .map(position ->
                                new Origin.Witness(position, position.ids().get(0)))
                        .toList());
    }

    @Test
    void an_index_whose_origin_was_not_read_has_none() {
        assertThat(origin(0, 1)).isNull();
    }

    @Test
    void a_shard_of_a_split_index_goes_on_after_the_shard_that_it_is_part_of() {
        store(0, 2, at(5, "a"));
        store(1, 2, at(9, "b"));
        assertThat(origin(1, 4, at(5, "a")).start()).isEqualTo(at(5, "a"));
        assertThat(origin(2, 4, at(9, "b")).start()).isEqualTo(at(9, "b"));
    }

    @Test
    void an_offset_does_not_count_if_its_document_is_elsewhere() {
        store(0, 1, at(5, "a"));
        Origin origin = origin(0, 1, at(4, "a"));
        assertThat(origin.start()).isNull();
        assertThat(origin.hasRead(at(1, "x"), "x")).isFalse();
    }

    @Test
    void no_offset_counts_if_documents_were_routed_in_another_way() {
        store(0, 2, at(5, "a"));
        store(1, 2, at(5, "a")); // One id can't be routed to both.
        assertThat(origin(0, 1, at(5, "a")).offsetCount()).isZero();
    }
}
