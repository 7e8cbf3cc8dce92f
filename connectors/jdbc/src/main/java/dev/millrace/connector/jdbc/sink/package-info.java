/** The JDBC sink's task: its settings, tables, offsets, and the transactions that write batches. */
package dev.millrace.connector.jdbc.sink;
