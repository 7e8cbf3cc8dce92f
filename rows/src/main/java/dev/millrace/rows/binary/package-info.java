/** Owns Avro's binary encoding of single values, on arrays of bytes. Loads no class of Avro. */
package dev.millrace.rows.binary;
