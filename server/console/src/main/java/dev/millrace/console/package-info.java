/** The web console, and the views of a cluster that it shares with the commands. */
package dev.millrace.console;
