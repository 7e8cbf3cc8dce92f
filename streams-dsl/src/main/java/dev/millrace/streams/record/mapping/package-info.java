/** Owns the mapping between Java's types and the fields and types of a topic, in any format. */
@Deterministic
package dev.millrace.streams.record.mapping;

import dev.millrace.streams.purity.Deterministic;
