/** Parses, validates, normalizes and compares Avro schemas, in bounded time and depth. */
package dev.millrace.schemas.registry.avro;
