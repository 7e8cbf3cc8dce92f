package dev.millrace.connector.jdbc.sink.waiting;

import dev.millrace.connector.jdbc.sink.row.Key;
import dev.millrace.connector.jdbc.sql.ForeignKey;

/**
 * A condition of a foreign key for a row: the parent with these values must exist, or no child with them.
 *
 * @param toChildren whether the row is a parent that is to be deleted
 */
record Link(ForeignKey key, boolean toChildren, Key values) {}
