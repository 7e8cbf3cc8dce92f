/** Runs each connector and task on a thread, restarts it, and publishes its status. */
@IoShell
package dev.millrace.connect.worker.supervision;

import dev.millrace.connect.statemachine.IoShell;
