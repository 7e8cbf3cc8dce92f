/** Sends requests to other brokers and to the active controller. */
@Deterministic
package dev.millrace.broker.peer;

import dev.millrace.broker.statemachine.Deterministic;
