package dev.millrace.connector.jdbc.sink.waiting;

import dev.millrace.connector.jdbc.sink.row.Key;
import dev.millrace.connector.jdbc.sql.ForeignKey;

/**
 * A condition that a foreign key sets for changing a row. To insert or update a row, a parent row with these values must exist. To delete a row, no child row
 * with these values may exist.
 *
 * @param toChildren true for the condition of a delete
 */
record Link(ForeignKey key, boolean toChildren, Key values) {}
