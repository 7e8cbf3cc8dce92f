/** The protocol by which all threads of a job step together from one position of their input to a later one. */
@Deterministic
package dev.millrace.streams.lockstep;

import dev.millrace.streams.purity.Deterministic;
