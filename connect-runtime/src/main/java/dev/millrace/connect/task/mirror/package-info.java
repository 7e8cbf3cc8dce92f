/** Runs the tasks of mirrors, which keep a topic equal to each table of a source. Start at {@code WorkerMirrorTask}. */
@Deterministic
package dev.millrace.connect.task.mirror;

import dev.millrace.connect.statemachine.Deterministic;
