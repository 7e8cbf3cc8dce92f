/** Serves declarative deployment and its history on a worker. */
@IoShell
package dev.millrace.connect.worker.deployment;

import dev.millrace.connect.statemachine.IoShell;
