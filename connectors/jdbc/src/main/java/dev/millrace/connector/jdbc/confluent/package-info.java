/** The source and the sink with the settings and defaults of Confluent's JDBC connectors. */
package dev.millrace.connector.jdbc.confluent;
