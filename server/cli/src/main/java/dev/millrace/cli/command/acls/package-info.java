/** The commands of {@code millrace acls}. */
package dev.millrace.cli.command.acls;
