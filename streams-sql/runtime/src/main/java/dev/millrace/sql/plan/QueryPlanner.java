package dev.millrace.sql.plan;

import java.util.List;
import java.util.function.Predicate;

/** Parses, checks and plans SQL. Its implementation is a service with a class loader of its own, and no job needs it to run. */
public interface QueryPlanner {

    /** The database whose SQL it takes, by the name of dbt's adapter. */
    String DIALECT = "postgres";

    /**
     * Plans one query, or each of several {@code CREATE VIEW} statements.
     *
     * @param name for the result of a query that is no view
     * @throws SqlException with the line, and {@linkplain SqlException#all the first mistakes of later statements}
     */
    default List<Query> plan(String sql, String name, Catalog catalog) {
        return plan(sql, name, catalog, view -> true);
    }

    /** Plans only the wanted views. If none of them is refused, the mistakes of the others are ignored, so the catalog may lack their tables. */
    List<Query> plan(String sql, String name, Catalog catalog, Predicate<String> wanted);

    /**
     * Returns the names of a text's results, also of those that have mistakes.
     *
     * @throws SqlException if the text can't be divided into statements
     */
    List<String> names(String sql, String name);

    /** Plans the last statement for a reader that sorts its rows. A topic has no order, so {@link #plan} drops that. */
    OrderedQuery planOrdered(String sql, Catalog catalog);

    /** Parses an expression that stands outside of a query. */
    RowExpression parseExpression(String sql);
}
