/** Questions to the consoles of other workers, about the jobs and the embedded databases in their processes. */
package dev.millrace.console.peers;
