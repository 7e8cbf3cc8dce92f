/** PostgreSQL's statements for many rows at once: COPY for inserts, and arrays for upserts and deletes. */
package dev.millrace.connector.jdbc.postgres.bulk;
