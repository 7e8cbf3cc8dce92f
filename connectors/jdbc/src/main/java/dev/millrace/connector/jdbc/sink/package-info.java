/** Runs the JDBC sink's task: connects to the database, passes each batch to the {@code write} package, and retries after failures. */
package dev.millrace.connector.jdbc.sink;
