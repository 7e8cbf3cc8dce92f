/** Converts columns to the text of rows. */
package dev.millrace.connector.csv.sink.row;
