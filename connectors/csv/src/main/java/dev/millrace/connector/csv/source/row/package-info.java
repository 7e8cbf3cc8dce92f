/** Converts bytes to rows, and rows to Connect values. */
package dev.millrace.connector.csv.source.row;
