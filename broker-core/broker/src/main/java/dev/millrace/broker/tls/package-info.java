/** Loads, checks and reloads the keys and certificates of TLS. */
@IoShell
package dev.millrace.broker.tls;

import dev.millrace.broker.statemachine.IoShell;
