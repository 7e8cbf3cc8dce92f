/** Runs records through operators by direct calls: one task, one step at a time, without a thread of its own. */
@Deterministic
package dev.millrace.streams.process;

import dev.millrace.streams.purity.Deterministic;
