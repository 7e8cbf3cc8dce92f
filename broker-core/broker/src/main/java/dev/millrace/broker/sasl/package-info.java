/** Verifies and presents SASL credentials: the mechanisms, their settings, and the plugins behind them. */
@IoShell
package dev.millrace.broker.sasl;

import dev.millrace.broker.statemachine.IoShell;
