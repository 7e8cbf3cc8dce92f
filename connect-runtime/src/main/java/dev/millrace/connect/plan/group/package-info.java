/** Decides which worker runs each connector and task. */
@Deterministic
package dev.millrace.connect.plan.group;

import dev.millrace.connect.statemachine.Deterministic;
