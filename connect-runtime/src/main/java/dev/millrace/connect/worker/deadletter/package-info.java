/** Lists, shows and replays the dead letters of a worker's connectors. */
@IoShell
package dev.millrace.connect.worker.deadletter;

import dev.millrace.connect.statemachine.IoShell;
