package dev.millrace.streams.state.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PackedRowsTest {

    private static final HexFormat HEX = HexFormat.of();

    /** Zero is also the padding of short keys, and the last one is negative as a byte. */
    private static final byte[] KEY_BYTES = {0, 0, 0, 1, (byte) 0xFF};

    @Test
    void sorting_gives_the_last_change_of_each_key_from_the_floor_on() {
        for (int seed = 0; seed < 100; seed++) {
            var random = new Random(seed);
            var rows = new PackedRows();
            var added = new ArrayList<ByteRow>();
            var expected = new TreeMap<byte[], ByteRow>(Arrays::compareUnsigned);
            for (int left = random.nextInt(600); left > 0; left--) {
                var row = new ByteRow(
                        key(random),
                        random.nextInt(5) == 0 ? null : Integer.toString(left).getBytes(StandardCharsets.UTF_8));
                rows.add(row.key(), row.value());
                added.add(row);
                expected.put(row.key(), row);
            }
            byte[] floor = random.nextBoolean() ? new byte[0] : key(random);

            assertThat(text(rows.unsorted())).as("seed %d", seed).isEqualTo(text(added));
            assertThat(text(rows.sorted(floor)))
                    .as("seed %d", seed)
                    .isEqualTo(text(expected.tailMap(floor).values()));
        }
    }

    @Test
    void equal_keys_may_be_longer_than_a_page() {
        var rows = new PackedRows();
        rows.add(new byte[1_100_000], new byte[] {1});
        rows.add(new byte[1_100_000], new byte[] {2});

        assertThat(rows.sorted(new byte[0]))
                .singleElement()
                .extracting(ByteRow::value)
                .isEqualTo(new byte[] {2});
    }

    @Test
    void released_pages_bring_no_rows_to_their_next_user() {
        for (int count : new int[] {3000, 1000, 2000}) {
            var rows = new PackedRows();
            byte[] value = new byte[1000];
            Arrays.fill(value, (byte) count);
            for (int key = count; key > 0; key--) {
                rows.add(new byte[] {(byte) (key >> 8), (byte) key}, value);
            }

            assertThat(rows.sorted(new byte[0])).hasSize(count).allMatch(row -> Arrays.equals(row.value(), value));
            rows.release();
        }
    }

    private static byte[] key(Random random) {
        byte[] key = new byte[random.nextInt(11)];
        for (int at = 0; at < key.length; at++) {
            key[at] = KEY_BYTES[random.nextInt(KEY_BYTES.length)];
        }
        return key;
    }

    private static List<String> text(Collection<ByteRow> rows) {
        return rows.stream()
                .map(row -> HEX.formatHex(row.key()) + "=" + (row.value() == null ? null : HEX.formatHex(row.value())))
                .toList();
    }
}
