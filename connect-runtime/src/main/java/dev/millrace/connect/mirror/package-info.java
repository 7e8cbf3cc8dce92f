/** Compares the rows of a mirror's table with those in its topic, in bounded memory. */
@Deterministic
package dev.millrace.connect.mirror;

import dev.millrace.connect.statemachine.Deterministic;
