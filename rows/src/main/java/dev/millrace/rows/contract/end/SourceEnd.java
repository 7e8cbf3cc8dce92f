package dev.millrace.rows.contract.end;

import dev.millrace.rows.contract.problem.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Declares a source. Unless it has a setting for the key {@code key}, the pipeline makes the keys of its records from their fields. */
public abstract class SourceEnd extends ConnectorEnd {

    /** The field of an offset that has its file, on a disk or in a bucket. */
    public static final String FILE = "path";

    /** If an end sets this, the topics that the pipeline creates for it take records of that size. */
    public static final String REQUEST_BYTES_MAX = "producer.override.max.request.size";

    /**
     * Stands for the keys of single tables, such as {@code tables: {customers: {hash: [email]}}}. An end that takes them maps a setting to
     * this, in whose name KEY and NAME stand for the key and the table too.
     */
    public static final String TABLE_KEY = "tables.NAME.KEY";

    /** The key of a source that has the secret for the hashes of its tables. */
    public static final String HASH_KEY = "hash.key";

    protected static final String EXACTLY_ONCE = "exactly.once.support";

    /** A use of a source beside its deployed connector. */
    public enum Use {
        /** Describes the columns to a query. */
        DESCRIBE,
        /** The same for an input without rows, which counts as complete. */
        DESCRIBE_EMPTY,
        /** Reads rows, and changes nothing in the input. */
        SAMPLE
    }

    /**
     * The input that a source partition stands for.
     *
     * @param name for messages
     * @param topics the names that its topic may have, before any transformation
     * @param isCertain false if the topic may have yet another name
     */
    public record Origin(String name, List<String> topics, boolean isCertain) {}

    protected SourceEnd(EndType type, String connectorClass, Map<String, String> keys) {
        super(type, connectorClass, keys);
    }

    /** Returns the topics that a connector writes, before its transformations; none if its config does not tell. */
    public abstract List<Topics> topics(Map<String, String> config);

    /** Returns the meaning of the connector's keys, before its transformations. */
    public KeyKind keyKind(Map<String, String> config) {
        return settingsOf("key").allMatch(setting -> items(config, setting).isEmpty()) ? KeyKind.NONE : KeyKind.NAMED;
    }

    /** Prepares a source for a sink of its pipeline, which need not read it. Returns the remedy if the sink would write to its input. */
    public Optional<Text> meet(EndDraft source, EndDraft sink) {
        return Optional.empty();
    }

    /** Prepares a source, whose records have no key of the user's, for several tasks. Returns the reason if it must keep one. */
    public Optional<String> divide(EndDraft draft) {
        return Optional.of("only tasks.max in its config divides this type");
    }

    /** Changes the copy of a config for another use. */
    public void prepare(Use use, Map<String, String> config) {}

    /** Returns the cause and the remedy if a config keeps a source of {@link Trait#STORED} rows from reading all again. */
    public Optional<String> obstacleToReload(Map<String, String> config) {
        return Optional.empty();
    }

    /**
     * Returns whether a config may leave out or hash values that an earlier one has sent. A rollout then empties their topics.
     *
     * @param table the name in its description; null for any
     */
    public boolean masksMore(Map<String, String> before, Map<String, String> after, @Nullable String table) {
        return false;
    }

    /** Returns the table behind a source partition, if the source has several. {@code reload --table} needs it. */
    public Optional<Origin> originOf(Map<String, String> config, Map<String, ? extends @Nullable Object> partition) {
        return Optional.empty();
    }

    /**
     * Returns whether a mirror's position in its log has all changes up to a position that a user has written. {@code wait --position} needs it.
     *
     * @param reached null if the mirror has none yet
     * @throws IllegalArgumentException with the cause and the remedy, if the user's text is no position of that log
     */
    public boolean includesPosition(@Nullable String reached, String awaited) {
        throw new IllegalArgumentException("this type of source has no positions: leave that out");
    }
}
