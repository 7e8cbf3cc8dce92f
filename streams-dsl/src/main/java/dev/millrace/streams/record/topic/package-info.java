/** Owns the serdes of typed input and output topics, and chooses their format. */
@Deterministic
package dev.millrace.streams.record.topic;

import dev.millrace.streams.purity.Deterministic;
