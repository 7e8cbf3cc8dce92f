/** Defines an operator of a running task, and the services that the task offers it. */
@Deterministic
package dev.millrace.streams.operator;

import dev.millrace.streams.purity.Deterministic;
