/** The commands that write, check and run a pipeline without a running server. */
package dev.millrace.cli.command.pipeline;
