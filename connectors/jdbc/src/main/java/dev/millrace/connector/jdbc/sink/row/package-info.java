/** Converts records to rows of existing tables, exactly or not at all, and creates or extends the tables. */
package dev.millrace.connector.jdbc.sink.row;
