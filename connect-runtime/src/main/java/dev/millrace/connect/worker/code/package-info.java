/** Stores the code of jobs in the cluster and on disk, and decides whether this worker may run it. */
@IoShell
package dev.millrace.connect.worker.code;

import dev.millrace.connect.statemachine.IoShell;
