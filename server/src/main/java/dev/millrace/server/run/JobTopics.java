package dev.millrace.server.run;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** The topics that a job's topology names, without those that the job creates for itself. */
record JobTopics(Set<String> inputs, List<Pattern> inputPatterns, Set<String> outputs) {}
