/** Builds the tasks of sources, sinks and jobs from their configs. */
@IoShell
package dev.millrace.connect.worker.factory;

import dev.millrace.connect.statemachine.IoShell;
