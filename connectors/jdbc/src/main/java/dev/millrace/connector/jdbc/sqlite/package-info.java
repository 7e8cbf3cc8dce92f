/** All that is particular to SQLite. {@link dev.millrace.connector.jdbc.sqlite.SqliteDialect} is the entry. */
package dev.millrace.connector.jdbc.sqlite;
