package dev.millrace.pipeline.report;

import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.graph.Subscriber;
import dev.millrace.rows.NearestName;
import dev.millrace.rows.contract.end.Topics;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Decides whether a sink or job without its topics is a mistake. A topic exists once it has a record, so a missing one is
 * either misspelt or the output of a part that had nothing to write.
 *
 * @param existing the topics of the cluster
 * @param planned the topics that parts of the pipeline write if they have records
 * @param possible the families of topics that sources may write too
 * @param allKnown whether {@code planned} covers all parts; jobs of other processes may write any topic
 */
record MissingTopics(Set<String> existing, Set<String> planned, List<Topics> possible, boolean allKnown) {

    private static final int LISTED_MAX = 5;

    List<Finding> of(Subscriber part) {
        List<Finding> findings = new ArrayList<>();
        for (String topic : new TreeSet<>(part.topics())) {
            if (!existing.contains(topic)) {
                findings.add(ofTopic(part, topic));
            }
        }
        for (Pattern pattern : part.patterns()) {
            if (existing.stream().noneMatch(pattern.asMatchPredicate())) {
                findings.add(ofPattern(part, pattern));
            }
        }
        return findings;
    }

    private Finding ofTopic(Subscriber part, String topic) {
        if (allKnown && !planned.contains(topic) && possible.stream().noneMatch(family -> family.includes(topic))) {
            return Finding.error(
                    part,
                    "reads topic " + topic + ", which does not exist and which no part of the pipeline writes"
                            + nearest(topic) + ": correct the name, or declare the topic under topics:");
        }
        boolean mayFailWithoutRows = part.name().equals(Pipeline.CHECKS);
        if (part.isJob() && (mayFailWithoutRows || part.topics().stream().anyMatch(existing::contains))) {
            return Finding.error(
                    part,
                    "can't start without topic " + topic + ", to which nothing was written: declare it under topics:");
        }
        return Finding.warning(part, "reads topic " + topic + ", to which nothing was written");
    }

    /** The further topics of a job may come and go. */
    private Finding ofPattern(Subscriber part, Pattern pattern) {
        String text = "reads the topics that match " + pattern + ", and ";
        if (part.isJob()
                || !allKnown
                || planned.stream().anyMatch(pattern.asMatchPredicate())
                || possible.stream().anyMatch(family -> family.meets(pattern))) {
            return Finding.warning(part, text + "nothing was written to any");
        }
        return Finding.error(
                part,
                text + "none does" + nearest(pattern.pattern())
                        + ": correct topics.regex, or declare a topic under topics:");
    }

    private String nearest(String name) {
        List<String> written =
                planned.stream().filter(existing::contains).sorted().toList();
        return NearestName.of(name, existing)
                .map(near -> " (did you mean " + near + "?)")
                .orElseGet(() -> written.isEmpty()
                        ? ""
                        : " (the pipeline writes "
                                + String.join(", ", written.subList(0, Math.min(written.size(), LISTED_MAX)))
                                + (written.size() > LISTED_MAX ? " and more)" : ")"));
    }
}
