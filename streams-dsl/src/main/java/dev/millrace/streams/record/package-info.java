/** Owns the parts that all forms of Java records share: their components and types. */
@Deterministic
package dev.millrace.streams.record;

import dev.millrace.streams.purity.Deterministic;
