/** Converts records to columns and to file names. */
package dev.millrace.connector.storage.sink.row;
