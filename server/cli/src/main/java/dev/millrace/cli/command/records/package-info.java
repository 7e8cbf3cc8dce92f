/** Owns {@code millrace tail} and {@code millrace produce}. */
package dev.millrace.cli.command.records;
