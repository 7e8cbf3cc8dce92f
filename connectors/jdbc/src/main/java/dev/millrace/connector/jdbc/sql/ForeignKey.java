package dev.millrace.connector.jdbc.sql;

import java.util.List;

/**
 * A foreign key, with the names that its tables and columns have in the database.
 *
 * @param deferrable whether its check can wait for the end of the transaction
 * @param restrictsDeletes whether children keep their parent from being deleted
 */
public record ForeignKey(
        TableName child,
        List<String> childColumns,
        TableName parent,
        List<String> parentColumns,
        boolean deferrable,
        boolean restrictsDeletes) {}
