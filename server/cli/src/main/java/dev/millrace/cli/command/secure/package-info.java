/** The commands of {@code millrace secure}. */
package dev.millrace.cli.command.secure;
