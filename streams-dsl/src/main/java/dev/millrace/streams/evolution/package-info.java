/** Decides which stores of a changed topology continue those of the last one. */
@Deterministic
package dev.millrace.streams.evolution;

import dev.millrace.streams.purity.Deterministic;
