/** Turns changes of rows into snapshots, and maintains a table. It knows no topic. */
package dev.millrace.connector.iceberg.table;
