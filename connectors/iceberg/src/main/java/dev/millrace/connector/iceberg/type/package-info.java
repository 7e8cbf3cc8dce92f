/** Maps the types and values of records to Iceberg's, and evolves a table's columns. */
package dev.millrace.connector.iceberg.type;
