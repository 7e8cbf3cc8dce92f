/** Decides whether a job or sink has processed its input. See docs/design/arrival.md. */
@Deterministic
package dev.millrace.connect.arrival;

import dev.millrace.connect.statemachine.Deterministic;
