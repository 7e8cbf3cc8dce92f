/** Owns the parts that all kinds of tasks share: their clock, counters, warnings and orders. The subpackages run the tasks. */
@Deterministic
package dev.millrace.connect.task;

import dev.millrace.connect.statemachine.Deterministic;
