/** Runs the JDBC sink's task: connects, passes batches to the writer of steps, and retries after failures. */
package dev.millrace.connector.jdbc.sink;
