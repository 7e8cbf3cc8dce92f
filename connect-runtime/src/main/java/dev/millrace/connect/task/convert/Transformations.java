package dev.millrace.connect.task.convert;

import dev.millrace.connect.task.PluginScope;
import dev.millrace.connect.task.Stage;
import dev.millrace.connect.task.error.ErrorHandler;
import dev.millrace.connect.task.error.RecordSkippedException;
import dev.millrace.rows.contract.TableTransform;
import dev.millrace.rows.contract.batch.ColumnarSourceRecords;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.transforms.Transformation;
import org.apache.kafka.connect.transforms.predicates.Predicate;
import org.jspecify.annotations.Nullable;

/** A connector's chain of transformations (KIP-66), with their predicates (KIP-585). */
public final class Transformations<R extends ConnectRecord<R>> implements AutoCloseable {

    private final List<Link<R>> links;

    public Transformations(List<Link<R>> links) {
        this.links = List.copyOf(links);
    }

    /**
     * A transformation.
     *
     * @param predicate null to transform all records
     * @param negate whether to transform the records that don't match the predicate
     */
    public record Link<R extends ConnectRecord<R>>(
            Transformation<R> transformation, @Nullable Predicate<R> predicate, boolean negate)
            implements Function<R, @Nullable R> {
        @Override
        public @Nullable R apply(R record) {
            if (predicate != null && matches(predicate, record) == negate) {
                return record;
            }
            ClassLoader before = PluginScope.enter(transformation);
            try {
                return transformation.apply(record);
            } finally {
                PluginScope.leave(before);
            }
        }

        private boolean matches(Predicate<R> condition, R record) {
            ClassLoader before = PluginScope.enter(condition);
            try {
                return condition.test(record);
            } finally {
                PluginScope.leave(before);
            }
        }
    }

    /** Returns the transformed record, or null if a transformation drops it. */
    public @Nullable R apply(R record, ErrorHandler errors) throws RecordSkippedException {
        R current = record;
        for (Link<R> link : links) {
            R next = errors.run(Stage.TRANSFORMATION, link.transformation().getClass(), link, current);
            if (next == null) {
                return null;
            }
            current = next;
        }
        return current;
    }

    /** Transforms a record outside a task, without an error policy. Returns null if a transformation drops it. */
    public @Nullable R apply(R record) {
        R current = record;
        for (int i = 0; current != null && i < links.size(); i++) {
            current = links.get(i).apply(current);
        }
        return current;
    }

    public boolean onlyRenameTopics() {
        return links.stream()
                .allMatch(link -> link.predicate() == null
                        && link.transformation() instanceof TableTransform<?> known
                        && known.onlyRenamesTopics());
    }

    public boolean onlyFilter() {
        return links.stream()
                .allMatch(link -> link.transformation() instanceof TableTransform<?> known && known.isFilter());
    }

    /** Returns the rows of a batch that pass {@linkplain #onlyFilter filters}; null if one fails or changes, so that they have to go one by one. */
    @SuppressWarnings("ReferenceEquality") // A filter returns the record that it keeps.
    public static @Nullable ColumnarSourceRecords filter(
            Transformations<SourceRecord> filters, ColumnarSourceRecords batch) {
        if (filters.links.isEmpty()) {
            return batch;
        }
        IntStream.Builder passing = IntStream.builder();
        try {
            for (int row = 0; row < batch.size(); row++) {
                SourceRecord record = batch.get(row);
                SourceRecord result = filters.apply(record);
                if (result == record) {
                    passing.add(row);
                } else if (result != null) {
                    return null;
                }
            }
        } catch (RuntimeException thrownAgainForTheSingleRecord) {
            return null;
        }
        return batch.pick(passing.build().toArray());
    }

    public List<Link<R>> links() {
        return links;
    }

    /** Closes the transformations and predicates. */
    @Override
    public void close() {
        for (Link<R> link : links) {
            PluginScope.run(link.transformation(), link.transformation()::close);
            Predicate<R> predicate = link.predicate();
            if (predicate != null) {
                PluginScope.run(predicate, predicate::close);
            }
        }
    }
}
