/** Reads and writes a table's Parquet files. */
package dev.millrace.connector.iceberg.file;
