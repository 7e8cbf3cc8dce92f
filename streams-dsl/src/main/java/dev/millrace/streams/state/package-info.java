/** Owns the stores of a task, their caches, and the format of their changes in the changelog. */
@Deterministic
package dev.millrace.streams.state;

import dev.millrace.streams.purity.Deterministic;
