/** {@code millrace topics} and its subcommands. */
package dev.millrace.cli.command.topics;
