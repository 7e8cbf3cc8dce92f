package dev.millrace.connect.task;

import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.kafka.connect.connector.ConnectRecord;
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
     * @param type the class to name in errors, since the transformation may be a proxy
     * @param function applies the transformation, without the cost of a proxy
     */
    public record Link<R extends ConnectRecord<R>>(
            Transformation<R> transformation,
            @Nullable Predicate<R> predicate,
            boolean negate,
            Class<?> type,
            UnaryOperator<R> function)
            implements Function<R, @Nullable R> {
        @Override
        public @Nullable R apply(R record) {
            return predicate == null || predicate.test(record) != negate ? function.apply(record) : record;
        }
    }

    /** Returns the transformed record, or null if a transformation drops it. */
    @Nullable
    R apply(R record, ErrorHandler errors) throws RecordSkippedException {
        R current = record;
        for (Link<R> link : links) {
            R next = errors.run(Stage.TRANSFORMATION, link.type(), link, current);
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

    public List<Link<R>> links() {
        return links;
    }

    /** Closes the transformations and predicates. */
    @Override
    public void close() {
        for (Link<R> link : links) {
            link.transformation().close();
            Predicate<R> predicate = link.predicate();
            if (predicate != null) {
                predicate.close();
            }
        }
    }
}
