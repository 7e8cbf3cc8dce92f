/** Parquet as a format of sinks. */
package dev.millrace.connector.parquet.sink;
