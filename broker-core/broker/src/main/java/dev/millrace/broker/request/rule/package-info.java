/** Defines the access rules that the handlers of a standalone node share with the controller of a cluster. */
@Deterministic
package dev.millrace.broker.request.rule;

import dev.millrace.broker.statemachine.Deterministic;
