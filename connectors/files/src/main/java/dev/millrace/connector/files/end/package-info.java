/** Declares the types {@code jsonl} and {@code parquet} to pipelines. */
package dev.millrace.connector.files.end;
