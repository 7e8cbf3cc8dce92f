/** The commands of {@code millrace offsets}. */
package dev.millrace.cli.command.offsets;
