/** Owns the immutable values of the registry, and the JSON that the topic and the REST protocol share. */
@Deterministic
package dev.millrace.schemas.registry.model;

import dev.millrace.schemas.registry.purity.Deterministic;
