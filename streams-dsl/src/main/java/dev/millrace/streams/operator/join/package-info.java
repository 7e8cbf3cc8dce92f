/** Runs the joins of a stream with a table or with another stream. */
@Deterministic
package dev.millrace.streams.operator.join;

import dev.millrace.streams.purity.Deterministic;
