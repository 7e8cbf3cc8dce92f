/** Owns the handling of failed records: retries, tolerance, dead letters and their replay. */
@Deterministic
package dev.millrace.connect.task.error;

import dev.millrace.connect.statemachine.Deterministic;
