/** Parquet as a format of sources. */
package dev.millrace.connector.parquet.source;
