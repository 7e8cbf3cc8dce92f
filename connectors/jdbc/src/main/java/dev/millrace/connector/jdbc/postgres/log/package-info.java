/** Reads the log of PostgreSQL 13 and later, through a replication slot and {@code pgoutput}. */
package dev.millrace.connector.jdbc.postgres.log;
