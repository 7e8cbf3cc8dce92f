/** Parses, validates, normalizes and compares Avro schemas, in bounded time and depth. */
@Deterministic
package dev.millrace.schemas.registry.avro;

import dev.millrace.schemas.registry.purity.Deterministic;
