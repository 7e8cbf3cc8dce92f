/** Derives the Avro schema of a Connect schema, and compiles a writer of its values. */
package dev.millrace.schemas.converter.write;
