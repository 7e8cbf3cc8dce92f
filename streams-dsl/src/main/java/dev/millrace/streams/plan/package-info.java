/** Describes a topology as data: steps, sub-topologies, tasks, internal topics, and the assignment of tasks. */
@Deterministic
package dev.millrace.streams.plan;

import dev.millrace.streams.purity.Deterministic;
