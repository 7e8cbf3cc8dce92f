/** Runs the processors of a program, with their stores, punctuators and timers. */
@Deterministic
package dev.millrace.streams.operator.processor;

import dev.millrace.streams.purity.Deterministic;
