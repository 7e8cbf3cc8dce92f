/** The seam between a mirror and the log of a database. */
package dev.millrace.connector.jdbc.source.log;
