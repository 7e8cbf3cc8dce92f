/** Runs the aggregates of windows. */
@Deterministic
package dev.millrace.streams.operator.window;

import dev.millrace.streams.purity.Deterministic;
