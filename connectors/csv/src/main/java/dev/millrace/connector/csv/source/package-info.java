/** CSV as a format of sources: the table in each file, and the types of its columns. */
package dev.millrace.connector.csv.source;
