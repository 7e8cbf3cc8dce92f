/**
 * Buffers a sink's records so that the target shows only states that the source really had. Mirrors and jobs announce such a state as a position: an end offset
 * for each partition. The sink commits its records from one position to a later one. In a topic without positions, a mirror's records are held until all
 * records of their source transaction have arrived.
 */
@Deterministic
package dev.millrace.connect.whole;

import dev.millrace.connect.statemachine.Deterministic;
