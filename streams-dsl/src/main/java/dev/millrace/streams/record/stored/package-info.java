/** Owns the self-describing form of keys and values in stores and repartition topics. */
@Deterministic
package dev.millrace.streams.record.stored;

import dev.millrace.streams.purity.Deterministic;
