/** The connector and its task. They load no class of Iceberg before they have fetched its libraries. */
package dev.millrace.connector.iceberg;
