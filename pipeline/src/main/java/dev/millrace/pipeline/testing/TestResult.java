package dev.millrace.pipeline.testing;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * The outcome of one test.
 *
 * @param where its file and line
 * @param differences none if the test has passed
 * @param stages the record after each transform; none for a job
 */
public record TestResult(String name, String where, List<String> differences, List<ObjectNode> stages) {}
