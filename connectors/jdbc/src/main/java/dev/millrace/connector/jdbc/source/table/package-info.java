/** Owns the tables of a source: finds them in the database, chooses their topics, and plans their scans. */
package dev.millrace.connector.jdbc.source.table;
