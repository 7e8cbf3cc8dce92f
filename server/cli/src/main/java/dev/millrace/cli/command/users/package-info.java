/** The commands of {@code millrace users}. */
package dev.millrace.cli.command.users;
