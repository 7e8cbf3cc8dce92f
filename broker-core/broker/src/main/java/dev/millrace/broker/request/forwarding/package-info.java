/** Forwards a broker's administrative requests to the active controller. */
@Deterministic
package dev.millrace.broker.request.forwarding;

import dev.millrace.broker.statemachine.Deterministic;
