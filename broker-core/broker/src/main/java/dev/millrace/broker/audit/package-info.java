/** Writes refused logins and requests to the audit log, and counts them. */
@IoShell
package dev.millrace.broker.audit;

import dev.millrace.broker.statemachine.IoShell;
