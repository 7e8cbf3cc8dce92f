/** The rules of CSV text that source and sink share. */
package dev.millrace.connector.csv.format;
