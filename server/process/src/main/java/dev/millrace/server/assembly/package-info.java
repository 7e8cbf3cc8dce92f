/** Assembles the process with CDI: its parts, and the order in which they start and stop. */
package dev.millrace.server.assembly;
