/** The types and codecs of Parquet, each in both directions. */
package dev.millrace.connector.parquet.type;
