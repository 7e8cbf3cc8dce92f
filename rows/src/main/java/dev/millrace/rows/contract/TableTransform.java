package dev.millrace.rows.contract;

import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.transforms.Transformation;
import org.jspecify.annotations.Nullable;

/** A transformation whose effect on a {@link Table} is known before any row is read. */
public interface TableTransform<R extends ConnectRecord<R>> extends Transformation<R> {

    /** Takes a record with made-up values, and returns one with the topic and schemas of the results; null if they depend on the values. */
    default @Nullable R describe(R madeUp) {
        return apply(madeUp);
    }

    /** Returns whether it only drops rows. */
    default boolean isFilter() {
        return false;
    }

    /** Returns whether each record stays in its topic. The worker asks a configured instance. */
    default boolean keepsTopics() {
        return true;
    }
}
