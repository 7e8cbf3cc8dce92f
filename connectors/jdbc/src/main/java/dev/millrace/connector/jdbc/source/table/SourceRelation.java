package dev.millrace.connector.jdbc.source.table;

import dev.millrace.connector.jdbc.source.config.TopicNames;
import dev.millrace.connector.jdbc.source.query.QualifiedName;
import dev.millrace.connector.jdbc.source.query.Relation;
import dev.millrace.rows.contract.problem.Term;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A table or the query that a source has selected, with its topic.
 *
 * @param table null for the query
 * @param relation asks the database for the columns
 */
public record SourceRelation(@Nullable QualifiedName table, TopicNames.Topic topic, Supplier<Relation> relation) {

    /** Returns it as the subject of a problem. */
    public Term subject() {
        return Term.table(topic.name()).as(table == null ? "the query" : "table " + table);
    }
}
