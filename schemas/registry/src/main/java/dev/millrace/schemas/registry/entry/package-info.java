/** Owns the format of the topic: the keys and values of Confluent's {@code _schemas}. */
@Deterministic
package dev.millrace.schemas.registry.entry;

import dev.millrace.schemas.registry.purity.Deterministic;
