/** The settings of the process: their sources, and the part that each one belongs to. */
package dev.millrace.server.config;
