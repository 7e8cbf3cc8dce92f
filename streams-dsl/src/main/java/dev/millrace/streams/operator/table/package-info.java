/** Runs the operators that keep, change and aggregate tables. */
@Deterministic
package dev.millrace.streams.operator.table;

import dev.millrace.streams.purity.Deterministic;
