/** The parts that both sources share. */
package dev.millrace.connector.files.source;
