package dev.millrace.connector.iceberg.index;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.roaringbitmap.RoaringBitmap;

class KeyMergeTest {

    @TempDir
    Path folder;

    /** Each two keys share the prefix of their hashes. */
    private static KeyEntry entry(int key, long change) {
        return new KeyEntry((key / 2) * 0x9E3779B97F4A7C15L, key, change);
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 400_000})
    void keeps_the_last_row_of_each_key_across_runs(int changes) throws IOException {
        int keys = KeyFile.RUN_ENTRIES + 1_000;
        var earlier = new KeyFileWriter(folder.resolve("earlier"));
        for (int key = 0; key < keys; key++) {
            earlier.add(entry(key, 0));
        }
        var random = new Random(changes);
        var added = new KeyFileWriter(folder.resolve("added"));
        var deletes = new KeyFileWriter(folder.resolve("deletes"));
        Map<Integer, Integer> positions = new HashMap<>();
        var changedKeys = new RoaringBitmap();
        var replaced = new RoaringBitmap();
        for (int number = 0, rows = 0; number < changes; number++) {
            int key = random.nextInt(keys);
            boolean isDelete = random.nextInt(5) == 0;
            (isDelete ? deletes : added)
                    .add(entry(key, KeyEntry.change(number, isDelete ? Effect.DELETE : Effect.REPLACE, 0)));
            Optional.ofNullable(isDelete ? positions.remove(key) : positions.put(key, rows++))
                    .ifPresent(replaced::add);
            changedKeys.add(key);
        }
        var ofEarlier = new RoaringBitmap();
        var ofAdded = new RoaringBitmap();
        try (var merge = new KeyMerge()) {
            merge.addEarlier(earlier.finish(), ofEarlier);
            merge.addChanges(added.finish(), ofAdded);
            merge.addChanges(deletes.finish(), new RoaringBitmap());
            merge.run(LiveRows::new);
        }
        assertThat(ofEarlier.toArray()).isEqualTo(changedKeys.toArray());
        assertThat(ofAdded.toArray()).isEqualTo(replaced.toArray());
    }

    @Test
    void keys_with_the_same_bytes_in_other_parts_differ() {
        Stream<Object[]> keys = Stream.of(
                new Object[] {"a", "b"}, new Object[] {"ab", ""}, new Object[] {"ab", null}, new Object[] {null, "ab"});
        assertThat(keys.map(key -> new KeyHasher().entry(key, 0))).doesNotHaveDuplicates();
    }
}
