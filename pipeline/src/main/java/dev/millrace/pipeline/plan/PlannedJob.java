package dev.millrace.pipeline.plan;

import dev.millrace.pipeline.declaration.DeclaredConnector;
import dev.millrace.pipeline.graph.JobTopics;

/**
 * A job as workers run it.
 *
 * @param connector its config, under the job's name as the label
 */
public record PlannedJob(DeclaredConnector connector, JobTopics topics) {}
