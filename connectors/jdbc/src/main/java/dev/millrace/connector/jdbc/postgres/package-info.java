/** All that is particular to PostgreSQL. {@link dev.millrace.connector.jdbc.postgres.PostgresDialect} is the entry. */
package dev.millrace.connector.jdbc.postgres;
