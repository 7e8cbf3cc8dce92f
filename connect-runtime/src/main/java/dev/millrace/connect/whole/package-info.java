/** Holds records at a sink until they make up a position, or else whole transactions of a mirror. */
@Deterministic
package dev.millrace.connect.whole;

import dev.millrace.connect.statemachine.Deterministic;
