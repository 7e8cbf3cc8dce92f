/** The interface that each database implements in its own package, with standard SQL as the default, and the list of databases. */
package dev.millrace.connector.jdbc.dialect;
