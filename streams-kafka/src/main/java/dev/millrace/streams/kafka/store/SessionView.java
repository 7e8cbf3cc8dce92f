package dev.millrace.streams.kafka.store;

import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.SessionStore;
import org.apache.kafka.streams.state.internals.SegmentedBytesStore;
import org.apache.kafka.streams.state.internals.SessionKeySchema;
import org.jspecify.annotations.Nullable;

/** A session store on a segmented store. The task's thread writes; any thread may read. */
final class SessionView extends SegmentedView implements SessionStore<Bytes, byte[]> {

    SessionView(SegmentedBytesStore segmented) {
        super(segmented);
    }

    @Override
    public void put(Windowed<Bytes> session, byte @Nullable [] value) {
        wrapped().put(SessionKeySchema.toBinary(session), value);
    }

    @Override
    public void remove(Windowed<Bytes> session) {
        wrapped().remove(SessionKeySchema.toBinary(session));
    }

    @Override
    public byte @Nullable [] fetchSession(Bytes key, long startMs, long endMs) {
        return wrapped().get(SessionKeySchema.toBinary(key, startMs, endMs));
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> findSessions(Bytes key, long endMsMin, long startMsMax) {
        return sessions(wrapped().fetch(key, endMsMin, startMsMax));
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardFindSessions(Bytes key, long endMsMin, long startMsMax) {
        return sessions(wrapped().backwardFetch(key, endMsMin, startMsMax));
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> findSessions(
            @Nullable Bytes keyFrom, @Nullable Bytes keyTo, long endMsMin, long startMsMax) {
        return sessions(wrapped().fetch(keyFrom, keyTo, endMsMin, startMsMax));
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardFindSessions(
            @Nullable Bytes keyFrom, @Nullable Bytes keyTo, long endMsMin, long startMsMax) {
        return sessions(wrapped().backwardFetch(keyFrom, keyTo, endMsMin, startMsMax));
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> fetch(Bytes key) {
        return findSessions(key, 0, Long.MAX_VALUE);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardFetch(Bytes key) {
        return backwardFindSessions(key, 0, Long.MAX_VALUE);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> fetch(@Nullable Bytes keyFrom, @Nullable Bytes keyTo) {
        return findSessions(keyFrom, keyTo, 0, Long.MAX_VALUE);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardFetch(@Nullable Bytes keyFrom, @Nullable Bytes keyTo) {
        return backwardFindSessions(keyFrom, keyTo, 0, Long.MAX_VALUE);
    }

    private static KeyValueIterator<Windowed<Bytes>, byte[]> sessions(KeyValueIterator<Bytes, byte[]> rows) {
        return new RekeyedIterator<>(rows, SessionKeySchema::from);
    }
}
