/** Connects partitions to their cluster: fetches from leaders, changes of the ISR, stored high watermarks. */
@Deterministic
package dev.millrace.broker.replication;

import dev.millrace.broker.statemachine.Deterministic;
