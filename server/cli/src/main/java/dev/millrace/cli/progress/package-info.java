/** Formats the progress of long work: sizes, rates, remaining times and the bar. Pure. */
package dev.millrace.cli.progress;
