package dev.millrace.rows.contract;

import java.util.Set;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.DataException;

/** An expression in SQL over the fields of a record's value. Each failure is a {@link DataException}. One thread only. */
public interface SqlExpression {

    /** A service of Millrace's workers. Those of Kafka Connect lack it. */
    interface Parser {
        /** @throws IllegalArgumentException for a mistake in the syntax */
        SqlExpression parse(String text, boolean isCondition);
    }

    /**
     * Returns the schema of the results.
     *
     * @param untyped the columns whose types no value has shown
     */
    Schema schemaFor(Schema rows, Set<String> untyped);

    /** Returns the result for a struct, or without a schema for a map. */
    SchemaAndValue evaluate(Object row);
}
