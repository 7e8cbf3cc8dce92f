/** Parses the command line, finds the command, and prints help. */
package dev.millrace.cli.main;
