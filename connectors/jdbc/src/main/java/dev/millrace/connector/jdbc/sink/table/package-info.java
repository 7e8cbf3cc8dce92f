/** Makes tables from their sources' definitions, completes them after the load, and widens their columns. */
package dev.millrace.connector.jdbc.sink.table;
