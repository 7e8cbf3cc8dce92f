package dev.millrace.schemas.registry.log;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A topic in memory. Each log that it opens is one node, which applies the entries of others when it next reads or writes. */
public final class InMemoryLog implements SchemaLog.Factory {

    private final List<Entry> entries = new ArrayList<>();
    private LogException failure;

    public synchronized void append(Entry entry) {
        entries.add(entry);
    }

    public synchronized List<Entry> entries() {
        return List.copyOf(entries);
    }

    /** Makes all calls that need a broker throw this; null ends that. */
    public synchronized void failWith(LogException failure) {
        this.failure = failure;
    }

    /** Returns the topic after a broker has compacted its first entries, and has dropped the tombstones among them. */
    public synchronized InMemoryLog compacted(int count) {
        Map<ByteBuffer, Entry> last = new LinkedHashMap<>();
        for (Entry entry : entries.subList(0, count)) {
            last.remove(ByteBuffer.wrap(entry.key()));
            if (entry.value() != null) {
                last.put(ByteBuffer.wrap(entry.key()), entry);
            }
        }
        var compacted = new InMemoryLog();
        compacted.entries.addAll(last.values());
        compacted.entries.addAll(entries.subList(count, entries.size()));
        return compacted;
    }

    @Override
    public SchemaLog open(Consumer<Entry> state) {
        return new Node(state);
    }

    private final class Node implements SchemaLog {

        private final Consumer<Entry> state;
        private int applied;

        Node(Consumer<Entry> state) {
            this.state = state;
        }

        @Override
        public <T> T read(Supplier<T> query) {
            return write(() -> new Decision<>(List.of(), query.get()));
        }

        @Override
        public <T> T readAvailable(Supplier<T> query) {
            synchronized (InMemoryLog.this) {
                return failure == null ? read(query) : query.get();
            }
        }

        @Override
        public <T> T write(Supplier<Decision<T>> command) {
            synchronized (InMemoryLog.this) {
                if (failure != null) {
                    throw failure;
                }
                catchUp();
                Decision<T> decision = command.get();
                entries.addAll(decision.entries());
                catchUp();
                return decision.answer();
            }
        }

        private void catchUp() {
            while (applied < entries.size()) {
                state.accept(entries.get(applied++));
            }
        }

        @Override
        public void close() {}
    }
}
