/** Owns the state of the registry and its indexes. Only entries of the log change it. */
@Deterministic
package dev.millrace.schemas.registry.state;

import dev.millrace.schemas.registry.purity.Deterministic;
