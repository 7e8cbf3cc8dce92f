/** The commands of {@code millrace dlq}. */
package dev.millrace.cli.command.dlq;
