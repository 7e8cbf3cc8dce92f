/** Owns the records that the source makes of rows, with their keys, headers and offsets. */
package dev.millrace.connector.jdbc.source.record;
