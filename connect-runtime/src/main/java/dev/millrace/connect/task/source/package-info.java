/** Runs source tasks: polls a connector, and writes its records with their offsets. Start at {@code WorkerSourceTask}. */
@Deterministic
package dev.millrace.connect.task.source;

import dev.millrace.connect.statemachine.Deterministic;
