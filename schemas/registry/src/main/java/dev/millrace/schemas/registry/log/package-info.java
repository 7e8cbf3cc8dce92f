/** Owns the port between the registry's state and its topic. */
@Deterministic
package dev.millrace.schemas.registry.log;

import dev.millrace.schemas.registry.purity.Deterministic;
