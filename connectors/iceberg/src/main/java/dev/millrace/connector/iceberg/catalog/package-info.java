/** Catalogs, their storage, and atomic commits. */
package dev.millrace.connector.iceberg.catalog;
