/** Translates the manifest of a dbt project into a job, sources and checks. */
package dev.millrace.pipeline.declaration.dbt;
