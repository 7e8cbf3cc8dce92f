/** Owns the refusals of the registry, with Confluent's error codes. */
@Deterministic
package dev.millrace.schemas.registry.error;

import dev.millrace.schemas.registry.purity.Deterministic;
