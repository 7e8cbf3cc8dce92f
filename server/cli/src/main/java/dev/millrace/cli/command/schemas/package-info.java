/** Owns {@code millrace schemas} and its subcommands. */
package dev.millrace.cli.command.schemas;
