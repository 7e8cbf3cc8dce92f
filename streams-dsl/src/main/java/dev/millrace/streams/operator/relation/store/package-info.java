/** Owns the state of the operators on relations: a store's entries, and the bags and trees of rows in them. */
@Deterministic
package dev.millrace.streams.operator.relation.store;

import dev.millrace.streams.purity.Deterministic;
