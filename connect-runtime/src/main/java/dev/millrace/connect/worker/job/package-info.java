/** Hosts the instances of jobs: their client settings, their state folders and their memory. */
@IoShell
package dev.millrace.connect.worker.job;

import dev.millrace.connect.statemachine.IoShell;
