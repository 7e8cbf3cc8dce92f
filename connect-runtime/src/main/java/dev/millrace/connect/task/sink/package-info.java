/** Runs sink tasks: consumes records, delivers them to a connector, and commits their offsets. Start at {@code WorkerSinkTask}. */
@Deterministic
package dev.millrace.connect.task.sink;

import dev.millrace.connect.statemachine.Deterministic;
