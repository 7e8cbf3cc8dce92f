/** Owns all that is particular to DuckDB. Its driver is fetched at the first connection. */
package dev.millrace.connector.jdbc.duckdb;
