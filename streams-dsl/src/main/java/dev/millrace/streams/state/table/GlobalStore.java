package dev.millrace.streams.state.table;

import dev.millrace.streams.plan.StoreSpec;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;

/**
 * The rows of a global table, and the offsets of its topic that they include. The checkpoints hold both. One thread writes; any thread may read
 * {@link #rows}.
 */
public final class GlobalStore implements TableOwner {

    private final String name;
    private final String layout;
    private final ByteTable rows;
    /** By partition. */
    private final Map<Integer, Long> offsets = new TreeMap<>();

    public GlobalStore(String name, String layout, TableStorage storage) {
        this.name = name;
        this.layout = layout;
        this.rows = new ByteTable(storage, this);
    }

    /** Returns an empty store for a test driver. */
    public static GlobalStore inMemory(StoreSpec spec) {
        return new GlobalStore(spec.name(), spec.layout(), new MemoryStorage());
    }

    /** Returns the first offset of each partition that the rows of a checkpoint don't include. */
    public static Map<Integer, Long> offsetsOf(Checkpoint checkpoint) {
        return decode(checkpoint.attributes());
    }

    public ByteTable rows() {
        return rows;
    }

    /** Records that the rows include all records of the partition before the offset. */
    public void advance(int partition, long offset) {
        offsets.put(partition, offset);
    }

    /** Returns a number that grows as records are applied. */
    public long offsetSum() {
        return offsets.values().stream().mapToLong(Long::longValue).sum();
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String layout() {
        return layout;
    }

    @Override
    public void onResume(byte[] attributes) {
        offsets.putAll(decode(attributes));
    }

    @Override
    public byte[] prepareCheckpoint() {
        ByteBuffer out = ByteBuffer.allocate(offsets.size() * (Integer.BYTES + Long.BYTES));
        offsets.forEach((partition, offset) -> out.putInt(partition).putLong(offset));
        return out.array();
    }

    private static Map<Integer, Long> decode(byte[] attributes) {
        var decoded = new TreeMap<Integer, Long>();
        for (ByteBuffer in = ByteBuffer.wrap(attributes); in.hasRemaining(); ) {
            decoded.put(in.getInt(), in.getLong());
        }
        return decoded;
    }
}
