package dev.millrace.operations.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ChunksTest {
    @Test
    void puts_each_item_into_one_chunk() {
        List<Integer> items = IntStream.range(0, 2 * Chunks.SIZE + 1).boxed().toList();

        List<List<Integer>> chunks = Chunks.of(items);

        assertThat(chunks).extracting(List::size).containsExactly(Chunks.SIZE, Chunks.SIZE, 1);
        assertThat(chunks.stream().flatMap(List::stream).sorted()).isEqualTo(items);
    }

    @Test
    void limits_the_weight_of_a_chunk_and_keeps_a_heavier_item_alone() {
        assertThat(Chunks.of(List.of(4, 6, 1, 30, 2), weight -> weight, 10))
                .containsExactly(List.of(4, 6), List.of(1), List.of(30), List.of(2));
    }
}
