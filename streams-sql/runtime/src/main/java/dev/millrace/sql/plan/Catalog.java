package dev.millrace.sql.plan;

import java.util.List;
import java.util.Optional;

/** The tables that a query may read, and the functions of its user. */
public interface Catalog {

    /** Returns the names of the tables, with dots between the parts. A query may leave out leading parts if the rest is unique. */
    List<String> names();

    /** Returns the name that one of them has in its database, as {@code schema.table}. Without a schema, a query may write any. */
    default String origin(String name) {
        return "public." + name.substring(name.lastIndexOf('.') + 1);
    }

    /** Returns the one of them that stands for a relation of dbt. It hides a table that dbt has built under that name. */
    default Optional<String> model(String relation) {
        return Optional.empty();
    }

    /** Returns the default collations of the databases that the tables come from. */
    default List<String> defaultCollations() {
        return List.of();
    }

    /**
     * Describes one of them. That may take long, and is only done for the tables that a query names.
     *
     * @throws SqlException if its columns are not known
     */
    Table table(String name);

    /**
     * Returns the overloads of a user's function; none for any other name.
     *
     * @throws SqlException if SQL can't call it
     */
    default List<UserFunction> functions(String name) {
        return List.of();
    }
}
