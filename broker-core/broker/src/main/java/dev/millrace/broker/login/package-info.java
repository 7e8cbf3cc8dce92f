/** Decides what a connection of a SASL listener may do before, during and after its login. */
@Deterministic
package dev.millrace.broker.login;

import dev.millrace.broker.statemachine.Deterministic;
