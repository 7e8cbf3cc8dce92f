/** Runs the JDBC source's task on its thread, and describes and validates a source before it runs. */
package dev.millrace.connector.jdbc.source;
