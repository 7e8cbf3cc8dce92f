/** The command line, with one class per command. */
package dev.millrace.cli.command;
