/** Parquet as a format of sources. */
package dev.millrace.connector.files.source.parquet;
