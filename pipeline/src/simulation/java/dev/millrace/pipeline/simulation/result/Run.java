package dev.millrace.pipeline.simulation.result;

/** The input of a run, which decides all of it. */
public record Run(long seed) {}
