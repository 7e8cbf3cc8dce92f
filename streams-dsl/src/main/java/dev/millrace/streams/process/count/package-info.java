/** Counts records by topic, those that operators drop, and the gaps in the input. */
@Deterministic
package dev.millrace.streams.process.count;

import dev.millrace.streams.purity.Deterministic;
