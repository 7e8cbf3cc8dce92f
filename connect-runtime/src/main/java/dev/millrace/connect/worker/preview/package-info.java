/** Runs a connector's stages on a few records, without a started worker and without commits. */
@IoShell
package dev.millrace.connect.worker.preview;

import dev.millrace.connect.statemachine.IoShell;
