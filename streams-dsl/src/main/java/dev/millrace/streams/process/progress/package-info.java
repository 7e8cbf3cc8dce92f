/** Owns the metadata of committed offsets: the clocks of operators, watermarks, and the marks that tell when input is caught up. */
@Deterministic
package dev.millrace.streams.process.progress;

import dev.millrace.streams.purity.Deterministic;
