/** Compiles an Avro schema to a Connect schema and a reader of its values. */
package dev.millrace.schemas.converter.read;
