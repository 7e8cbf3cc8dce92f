/** Holds a mirror's records at a sink until their transactions are whole. */
@Deterministic
package dev.millrace.connect.whole;

import dev.millrace.connect.statemachine.Deterministic;
