/** Defines the settings that all connectors share, and reads those of plugins. */
@IoShell
package dev.millrace.connect.worker.definition;

import dev.millrace.connect.statemachine.IoShell;
