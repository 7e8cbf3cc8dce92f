/** Decides whether the records of a connector, task or job get through, from the signs that its threads leave. */
@Deterministic
package dev.millrace.connect.health;

import dev.millrace.connect.statemachine.Deterministic;
