/** The commands of {@code millrace cluster}. */
package dev.millrace.cli.command.cluster;
