/** Owns what a database's catalog tells about a table beyond the types of its values. Empty text stands for a missing part. */
package dev.millrace.rows.table;
