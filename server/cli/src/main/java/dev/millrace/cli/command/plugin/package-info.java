/** The commands of {@code millrace plugin}. */
package dev.millrace.cli.command.plugin;
