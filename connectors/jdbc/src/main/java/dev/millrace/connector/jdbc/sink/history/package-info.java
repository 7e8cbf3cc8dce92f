/** Owns the tables that keep each version of a row. */
package dev.millrace.connector.jdbc.sink.history;
