/**
 * Buffers a sink's records so that the target shows only states that the source really had. Records are held until they reach a position, which is a consistent
 * set of end offsets that a mirror or job has announced. In topics without positions, records are held until a mirror's transactions are whole.
 */
@Deterministic
package dev.millrace.connect.whole;

import dev.millrace.connect.statemachine.Deterministic;
