/** The third kind of connector beside source and sink: a job, which reads and writes topics with clients of its own. */
@IoShell
package dev.millrace.connect.job;

import dev.millrace.connect.statemachine.IoShell;
