package dev.millrace.streams.kafka.store;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.TimestampedBytesStore;
import org.apache.kafka.streams.state.WindowStore;
import org.apache.kafka.streams.state.WindowStoreIterator;
import org.apache.kafka.streams.state.internals.SegmentedBytesStore;
import org.apache.kafka.streams.state.internals.WindowKeySchema;
import org.jspecify.annotations.Nullable;

/** A window store on a segmented store. The task's thread writes; any thread may read. */
class WindowView extends SegmentedView implements WindowStore<Bytes, byte[]> {

    private final Function<Bytes, Windowed<Bytes>> toWindow;
    private final @Nullable AtomicInteger lastDuplicate;

    /**
     * Creates a view.
     *
     * @param lastDuplicate the sequence number of the last write; null if a write replaces the value of its window
     */
    WindowView(SegmentedBytesStore segmented, long windowSizeMs, @Nullable AtomicInteger lastDuplicate) {
        super(segmented);
        this.toWindow = key -> WindowKeySchema.fromStoreBytesKey(key.get(), windowSizeMs);
        this.lastDuplicate = lastDuplicate;
    }

    /** A view whose values begin with a timestamp. */
    static final class Timestamped extends WindowView implements TimestampedBytesStore {
        Timestamped(SegmentedBytesStore segmented, long windowSizeMs, @Nullable AtomicInteger lastDuplicate) {
            super(segmented, windowSizeMs, lastDuplicate);
        }
    }

    @Override
    public void put(Bytes key, byte @Nullable [] value, long startMs) {
        if (lastDuplicate == null) {
            wrapped().put(WindowKeySchema.toStoreKeyBinary(key, startMs, 0), value);
        } else if (value != null) {
            int sequence = lastDuplicate.updateAndGet(last -> (last + 1) & Integer.MAX_VALUE);
            wrapped().put(WindowKeySchema.toStoreKeyBinary(key, startMs, sequence), value);
        }
    }

    @Override
    public byte @Nullable [] fetch(Bytes key, long startMs) {
        int sequence = lastDuplicate == null ? 0 : lastDuplicate.get();
        return wrapped().get(WindowKeySchema.toStoreKeyBinary(key, startMs, sequence));
    }

    @Override
    public WindowStoreIterator<byte[]> fetch(Bytes key, long fromMs, long toMs) {
        return new ByStart(wrapped().fetch(key, fromMs, toMs));
    }

    @Override
    public WindowStoreIterator<byte[]> backwardFetch(Bytes key, long fromMs, long toMs) {
        return new ByStart(wrapped().backwardFetch(key, fromMs, toMs));
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> fetch(
            @Nullable Bytes keyFrom, @Nullable Bytes keyTo, long fromMs, long toMs) {
        return new RekeyedIterator<>(wrapped().fetch(keyFrom, keyTo, fromMs, toMs), toWindow);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardFetch(
            @Nullable Bytes keyFrom, @Nullable Bytes keyTo, long fromMs, long toMs) {
        return new RekeyedIterator<>(wrapped().backwardFetch(keyFrom, keyTo, fromMs, toMs), toWindow);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> fetchAll(long fromMs, long toMs) {
        return new RekeyedIterator<>(wrapped().fetchAll(fromMs, toMs), toWindow);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardFetchAll(long fromMs, long toMs) {
        return new RekeyedIterator<>(wrapped().backwardFetchAll(fromMs, toMs), toWindow);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> all() {
        return new RekeyedIterator<>(wrapped().all(), toWindow);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardAll() {
        return new RekeyedIterator<>(wrapped().backwardAll(), toWindow);
    }

    /** The windows of one key, by their starts. */
    private static final class ByStart extends RekeyedIterator<Long> implements WindowStoreIterator<byte[]> {
        ByStart(KeyValueIterator<Bytes, byte[]> rows) {
            super(rows, key -> ByteBuffer.wrap(key.get()).getLong(key.get().length - Long.BYTES - Integer.BYTES));
        }
    }
}
