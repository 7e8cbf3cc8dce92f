/** The inside of a job: its topology, tasks, stores and dropped records. All but the tasks come from the job's instances on this worker. */
package dev.millrace.console.jobs;
