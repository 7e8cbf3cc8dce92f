/** Finds the rows that changes replace, by sorted hashes of their keys on the local disk. */
package dev.millrace.connector.iceberg.index;
