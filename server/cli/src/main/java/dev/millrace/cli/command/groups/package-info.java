/** {@code millrace groups} and its subcommands. */
package dev.millrace.cli.command.groups;
