/** The inside of a job: its topology, tasks, stores and dropped records. The workers with its instances answer for them. */
package dev.millrace.console.jobs;
