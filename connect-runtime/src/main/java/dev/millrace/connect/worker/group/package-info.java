/** Keeps a worker in its group, over the wire. */
@IoShell
package dev.millrace.connect.worker.group;

import dev.millrace.connect.statemachine.IoShell;
