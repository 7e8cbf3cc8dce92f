/** Runs the aggregates of windows, and the operators that hold results back. */
@Deterministic
package dev.millrace.streams.operator.window;

import dev.millrace.streams.purity.Deterministic;
