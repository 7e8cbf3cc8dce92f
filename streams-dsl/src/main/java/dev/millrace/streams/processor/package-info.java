/** Defines processors: operators that a program writes itself, with stores, punctuators and timers. */
@Deterministic
package dev.millrace.streams.processor;

import dev.millrace.streams.purity.Deterministic;
