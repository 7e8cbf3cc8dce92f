package dev.millrace.streams.kafka.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.NavigableMap;
import java.util.NoSuchElementException;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class LazySortedMapTest {

    @Test
    void it_equals_a_tree_before_and_after_the_first_range() {
        for (int seed = 0; seed < 20; seed++) {
            var random = new Random(seed);
            NavigableMap<Integer, Integer> map = LazySortedMap.create();
            var expected = new TreeMap<Integer, Integer>();
            for (int step = 0; step < 500; step++) {
                int key = random.nextInt(50) * 1000;
                int choice = random.nextInt(200);
                if (choice == 0) {
                    assertThat(map.tailMap(key, true).keySet())
                            .as("seed %d", seed)
                            .containsExactlyElementsOf(
                                    expected.tailMap(key, true).keySet());
                } else if (choice == 1) {
                    map.clear();
                    expected.clear();
                } else if (choice < 60) {
                    assertThat(map.remove(key)).as("seed %d", seed).isEqualTo(expected.remove(key));
                } else {
                    assertThat(map.put(key, step)).as("seed %d", seed).isEqualTo(expected.put(key, step));
                }
                assertThat(map.get(key)).as("seed %d", seed).isEqualTo(expected.get(key));
                assertThat(map.size()).as("seed %d", seed).isEqualTo(expected.size());
            }
        }
    }

    @Test
    void it_throws_the_exceptions_of_a_tree() {
        assertThatThrownBy(() -> LazySortedMap.create().firstKey()).isInstanceOf(NoSuchElementException.class);
    }
}
