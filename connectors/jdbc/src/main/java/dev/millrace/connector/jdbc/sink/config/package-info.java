/** Owns the settings of the sink. */
package dev.millrace.connector.jdbc.sink.config;
