/** Implements the API: turns the calls of a program into the nodes of a plan. */
@Deterministic
package dev.millrace.streams.stage;

import dev.millrace.streams.purity.Deterministic;
