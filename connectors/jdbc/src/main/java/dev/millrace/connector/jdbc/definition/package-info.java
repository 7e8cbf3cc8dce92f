/** Reads the definitions of tables from each engine's catalog, and writes the statements that give them to another table. */
package dev.millrace.connector.jdbc.definition;
