/** Describes the parameters of the steps on relations: aggregates, sides of joins, rankings and functions of rows. */
@Deterministic
package dev.millrace.streams.plan.relation;

import dev.millrace.streams.purity.Deterministic;
