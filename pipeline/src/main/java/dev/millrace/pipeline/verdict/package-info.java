/** Tells whether each target table is right, from the states of all parts that it depends on. {@code Judge} decides, and {@code Verdicts} asks it. */
package dev.millrace.pipeline.verdict;
