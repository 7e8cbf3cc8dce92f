/** Stands in for the brokers and the consumer in the test drivers of both APIs. It is not part of the public API. */
@Deterministic
package dev.millrace.streams.memory;

import dev.millrace.streams.purity.Deterministic;
