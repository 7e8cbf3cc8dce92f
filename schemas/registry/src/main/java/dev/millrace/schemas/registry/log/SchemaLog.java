package dev.millrace.schemas.registry.log;

import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The log that all nodes of a registry share. It applies each committed entry to the state once, in order. Applying, queries and
 * decisions never overlap, so the state needs no lock. Methods block, and throw {@link LogException}. Any thread.
 */
public interface SchemaLog extends AutoCloseable {

    /** Opens a log without calling a broker. */
    interface Factory {
        SchemaLog open(Consumer<Entry> state);
    }

    /** Runs a query after all writes that any node has acknowledged are applied. */
    <T> T read(Supplier<T> query);

    /** Reads as {@link #read} does if the brokers answer at once. Otherwise it runs the query on the entries applied so far. */
    <T> T readAvailable(Supplier<T> query);

    /**
     * Decides on the complete state, stores the entries directly behind that state, applies them, and returns the answer. A command may be
     * decided several times, so deciding must change nothing. Its exceptions reach the caller. A decision without entries needs no right
     * to write.
     */
    <T> T write(Supplier<Decision<T>> command);

    @Override
    void close();
}
