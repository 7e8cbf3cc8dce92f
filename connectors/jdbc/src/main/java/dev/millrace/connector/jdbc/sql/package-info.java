/** The statements, types and errors of each kind of database. */
package dev.millrace.connector.jdbc.sql;
