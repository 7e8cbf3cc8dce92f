/** Owns a thread's record of each task, and the local tables of its tasks with their positions in the changelogs. */
@IoShell
package dev.millrace.streams.runtime.task;

import dev.millrace.streams.purity.IoShell;
