/** The CSV source: its queue of files, and the records of each file. */
package dev.millrace.connector.csv.source;
