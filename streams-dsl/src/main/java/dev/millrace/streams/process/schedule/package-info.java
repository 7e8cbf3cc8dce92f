/** Orders the work of a thread's tasks: their turns, and their commits without a transaction. */
@Deterministic
package dev.millrace.streams.process.schedule;

import dev.millrace.streams.purity.Deterministic;
