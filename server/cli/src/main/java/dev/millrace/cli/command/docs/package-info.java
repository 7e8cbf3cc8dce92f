/** The command that opens the manual, or writes it as a site. */
package dev.millrace.cli.command.docs;
