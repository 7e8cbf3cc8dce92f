/** Installs plugins from Maven repositories, and lists them. */
package dev.millrace.cli.plugin;
