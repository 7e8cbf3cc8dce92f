package dev.millrace.streams.state.table;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Keeps rows sorted in one array, which each write replaces. For small tables and test drivers. */
@SuppressWarnings("ByteBufferBackingArray") // Each buffer wraps a whole array.
public final class MemoryStorage implements TableStorage {

    private static final int LENGTHS_BYTES = 2 * Integer.BYTES;

    private Rows rows = Rows.index(ByteBuffer.allocate(0));
    private @Nullable Checkpoint checkpoint;

    public MemoryStorage() {}

    /** Continues from the result of {@link #packedRows}. */
    public MemoryStorage(byte[] packedRows, Checkpoint checkpoint) {
        this.rows = Rows.index(ByteBuffer.wrap(packedRows));
        this.checkpoint = checkpoint;
    }

    /** Returns all rows, each as the lengths of key and value, the key and the value. The array must not be changed. */
    public byte[] packedRows() {
        return rows.bytes.array();
    }

    /** Returns the size of rows in packed form. Deletions have none. */
    public static long packedBytes(List<ByteRow> rows) {
        return packedBytes(rows, Long.MAX_VALUE);
    }

    /** Does the same, but stops counting beyond the limit. */
    public static long packedBytes(List<ByteRow> rows, long limit) {
        long bytes = 0;
        for (ByteRow row : rows) {
            byte[] value = row.value();
            bytes += value == null ? 0 : LENGTHS_BYTES + row.key().length + value.length;
            if (bytes > limit) {
                break;
            }
        }
        return bytes;
    }

    @Override
    public @Nullable Checkpoint checkpoint() {
        return checkpoint;
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        int index = rows.ceiling(key);
        return index < rows.count && rows.compare(index, key) == 0 ? rows.value(index) : null;
    }

    @Override
    public Cursor scan(KeyRange range, boolean forward) {
        Rows snapshot = rows;
        byte[] to = range.to();
        return new Cursor() {
            private int low = snapshot.ceiling(range.from());
            private int high = to == null ? snapshot.count : snapshot.ceiling(to);

            @Override
            public @Nullable ByteRow next() {
                return low < high ? snapshot.row(forward ? low++ : --high) : null;
            }
        };
    }

    @Override
    public boolean isOnHeap() {
        return true;
    }

    @Override
    public long estimatedRows() {
        return rows.count;
    }

    @Override
    public void write(List<ByteRow> changes, byte[] floor, Checkpoint next) {
        ByteBuffer merged = ByteBuffer.allocate(Math.toIntExact(packedRows().length + packedBytes(changes)));
        int index = rows.ceiling(floor);
        for (ByteRow change : changes) {
            int first = index;
            while (index < rows.count && rows.compare(index, change.key()) < 0) {
                index++;
            }
            rows.copy(first, index, merged);
            if (index < rows.count && rows.compare(index, change.key()) == 0) {
                index++;
            }
            byte[] value = change.value();
            if (value != null) {
                merged.putInt(change.key().length)
                        .putInt(value.length)
                        .put(change.key())
                        .put(value);
            }
        }
        rows.copy(index, rows.count, merged);
        rows = Rows.index(ByteBuffer.wrap(Arrays.copyOf(merged.array(), merged.position())));
        checkpoint = next;
    }

    /** Immutable. The start after the last row's is the end of the bytes. */
    private record Rows(ByteBuffer bytes, int[] starts, int count) {

        static Rows index(ByteBuffer bytes) {
            int[] starts = IntStream.concat(
                            IntStream.iterate(
                                    0,
                                    at -> at < bytes.limit(),
                                    at -> at + LENGTHS_BYTES + bytes.getInt(at) + bytes.getInt(at + Integer.BYTES)),
                            IntStream.of(bytes.limit()))
                    .toArray();
            return new Rows(bytes, starts, starts.length - 1);
        }

        /** Returns the index of the first row whose key is not lower. */
        int ceiling(byte[] key) {
            // The new keys of a load mostly ascend.
            int low = count > 0 && compare(count - 1, key) < 0 ? count : 0;
            int high = count;
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (compare(middle, key) < 0) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low;
        }

        int compare(int index, byte[] key) {
            return Arrays.compareUnsigned(
                    bytes.array(), starts[index] + LENGTHS_BYTES, keyEnd(index), key, 0, key.length);
        }

        ByteRow row(int index) {
            return new ByteRow(
                    Arrays.copyOfRange(bytes.array(), starts[index] + LENGTHS_BYTES, keyEnd(index)), value(index));
        }

        byte[] value(int index) {
            return Arrays.copyOfRange(bytes.array(), keyEnd(index), starts[index + 1]);
        }

        void copy(int from, int to, ByteBuffer target) {
            target.put(bytes.array(), starts[from], starts[to] - starts[from]);
        }

        private int keyEnd(int index) {
            return starts[index] + LENGTHS_BYTES + bytes.getInt(starts[index]);
        }
    }
}
