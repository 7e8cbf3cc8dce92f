/**
 * Converts records to the rows of tables, and creates or extends those tables. A value that its column would change is refused or, in a few cases, gets a
 * warning.
 */
package dev.millrace.connector.jdbc.sink.row;
