/** Ranks the rows of tables. */
@Deterministic
package dev.millrace.streams.operator.rank;

import dev.millrace.streams.purity.Deterministic;
