/** Writes pipelines for the user: those of {@code copy}, of the preview of data, and of {@code init}. */
package dev.millrace.cli.starter;
