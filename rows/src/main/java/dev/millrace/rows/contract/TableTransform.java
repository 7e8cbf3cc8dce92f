package dev.millrace.rows.contract;

import dev.millrace.rows.contract.problem.Problem;
import java.util.Map;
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

    /** Returns whether it changes nothing but the topic, and that alike for all records of a topic. Batches of rows can pass such a transformation. */
    default boolean onlyRenamesTopics() {
        return false;
    }

    /** Returns whether each record stays in its topic. The worker asks a configured instance. */
    default boolean keepsTopics() {
        return true;
    }

    /** Returns whether {@link #check} can find anything with these settings. A source may need long to describe its tables. */
    default boolean checksTables(Map<String, String> settings) {
        return false;
    }

    /** Returns the problems that the rows of a table will have, by the settings that cause them. The worker asks a configured instance. */
    default Map<String, Problem> check(Table table) {
        return Map.of();
    }
}
