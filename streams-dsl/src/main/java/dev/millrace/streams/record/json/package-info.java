/** Reads and writes records as JSON, plain or in Connect's envelope. */
@Deterministic
package dev.millrace.streams.record.json;

import dev.millrace.streams.purity.Deterministic;
