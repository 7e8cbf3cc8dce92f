/** The interface of a command, and the options that commands share. Each group of commands has a package below. */
package dev.millrace.cli.command;
