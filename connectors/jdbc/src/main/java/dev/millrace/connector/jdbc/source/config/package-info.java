/** Owns the settings of the source, and the topics and offset formats that follow from them. */
package dev.millrace.connector.jdbc.source.config;
