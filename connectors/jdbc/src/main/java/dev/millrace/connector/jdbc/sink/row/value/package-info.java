/** Owns the conversion of single values and vectors to the types of their columns. */
package dev.millrace.connector.jdbc.sink.row.value;
