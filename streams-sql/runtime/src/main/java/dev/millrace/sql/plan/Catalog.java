package dev.millrace.sql.plan;

import java.util.List;

/** The tables that a query may read. */
public interface Catalog {

    /** Returns their names, with dots between the parts. A query may leave out leading parts if the rest is unique. */
    List<String> names();

    /** Returns the name that one of them has in its database, as {@code schema.table}. Without a schema, a query may write any. */
    default String origin(String name) {
        return "public." + name.substring(name.lastIndexOf('.') + 1);
    }

    /**
     * Describes one of them. That may take long, and is only done for the tables that a query names.
     *
     * @throws SqlException if its columns are not known
     */
    Table table(String name);
}
