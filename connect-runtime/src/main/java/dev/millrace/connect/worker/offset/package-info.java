/** Reaches the offsets of connectors from outside their tasks, and fences replaced tasks. */
@IoShell
package dev.millrace.connect.worker.offset;

import dev.millrace.connect.statemachine.IoShell;
