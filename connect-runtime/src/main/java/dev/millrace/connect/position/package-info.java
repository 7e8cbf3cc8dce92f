/** Keeps the positions that mirrors and jobs announce, and chooses those to which jobs and sinks go. See docs/design/positions.md. */
@Deterministic
package dev.millrace.connect.position;

import dev.millrace.connect.statemachine.Deterministic;
