/** The commands that start a server, and that train its class archive. */
package dev.millrace.cli.command.server;
