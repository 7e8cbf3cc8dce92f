/** Takes the records of topics to their tables, exactly once, and reads them back. */
package dev.millrace.connector.iceberg.sink;
