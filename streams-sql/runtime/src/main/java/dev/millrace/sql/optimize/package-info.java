/** Rewrites the views of a job together, so that they share joins and indexes, and compute only the columns that a result needs. */
@Deterministic
package dev.millrace.sql.optimize;

import dev.millrace.streams.purity.Deterministic;
