/** Runs the operators of a single stream. */
@Deterministic
package dev.millrace.streams.operator.stream;

import dev.millrace.streams.purity.Deterministic;
