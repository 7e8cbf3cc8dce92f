/** The parts that both sinks share. */
package dev.millrace.connector.files.sink;
