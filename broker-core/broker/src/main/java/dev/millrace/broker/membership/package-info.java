/** Makes a node part of its cluster: discovery, registration, heartbeats, controlled shutdown. */
@Deterministic
package dev.millrace.broker.membership;

import dev.millrace.broker.statemachine.Deterministic;
