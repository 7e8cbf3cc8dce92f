/** The commands that deploy and operate connectors and pipelines on workers. */
package dev.millrace.cli.command.deploy;
