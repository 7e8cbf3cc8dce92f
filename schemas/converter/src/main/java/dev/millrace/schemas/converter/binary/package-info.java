/** Avro's binary encoding of single values, on arrays of bytes. */
package dev.millrace.schemas.converter.binary;
