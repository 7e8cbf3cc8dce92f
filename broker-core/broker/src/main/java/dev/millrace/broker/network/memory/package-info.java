/** Owns the bytes of connections: the frames of requests, slices of the log, and the budgets of memory that hold clients back. */
@IoShell
package dev.millrace.broker.network.memory;

import dev.millrace.broker.statemachine.IoShell;
