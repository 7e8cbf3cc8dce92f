/** The names, columns, keys and types of tables, as plain values that all databases share. */
package dev.millrace.connector.jdbc.sql;
