/** Owns the converters and transformations that a record passes between a connector and its topic. */
@Deterministic
package dev.millrace.connect.task.convert;

import dev.millrace.connect.statemachine.Deterministic;
