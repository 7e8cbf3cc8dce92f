/** Owns the stores whose rows are searched by key and time, and expire a segment of time at once. */
@Deterministic
package dev.millrace.streams.state.segment;

import dev.millrace.streams.purity.Deterministic;
