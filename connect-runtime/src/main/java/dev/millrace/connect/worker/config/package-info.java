/** Owns the settings of a worker, their secrets, and the clients and plugins that are made from settings. */
@IoShell
package dev.millrace.connect.worker.config;

import dev.millrace.connect.statemachine.IoShell;
