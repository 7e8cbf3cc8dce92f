/**
 * Converts records to the rows of tables, and creates or alters those tables. If a column would change a value, the sink widens the column, refuses the value
 * or, in a few cases, accepts the change.
 */
package dev.millrace.connector.jdbc.sink.row;
