/** The worker's storage topics: one client for all of them, and a store in memory for each. Also has the common admin requests. */
@IoShell
package dev.millrace.connect.worker.storage;

import dev.millrace.connect.statemachine.IoShell;
