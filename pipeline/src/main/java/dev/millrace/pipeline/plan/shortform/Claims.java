package dev.millrace.pipeline.plan.shortform;

import dev.millrace.connect.deploy.ClaimRules;
import dev.millrace.connect.plugin.Ends;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.rows.contract.end.Topics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Decides which topics the sources of a pipeline claim. Entries of {@code connectors:} claim none: they may share topics. */
public final class Claims {
    private Claims() {}

    /** Returns the known topics of each short-form source, by its connector's name. A prefix ends with {@code *}. */
    public static Map<String, List<String>> ofSources(Pipeline expanded, Ends ends) {
        Map<String, List<String>> claims = new HashMap<>();
        expanded.connectors().forEach((name, config) -> {
            List<String> origin = expanded.places().origins().get(List.of("connectors", name));
            if (origin != null && origin.get(0).equals("sources")) {
                claims.put(
                        name,
                        ShortForm.topicsOf(config, ends).stream()
                                .map(Topics::toString)
                                .toList());
            }
        });
        return claims;
    }

    /** Returns the prefixes under which sources create topics with the partitions of {@code parallelism}. */
    public static List<String> dividedPrefixes(Pipeline expanded, Ends ends) {
        int count = expanded.parallelism().count();
        if (count == 1) {
            return List.of();
        }
        return ofSources(expanded, ends).entrySet().stream()
                .filter(source -> Integer.toString(count)
                        .equals(expanded.connectors()
                                .getOrDefault(source.getKey(), Map.of())
                                .get(TopicKindRules.PARTITIONS)))
                .flatMap(source -> source.getValue().stream())
                .filter(ClaimRules::isPrefix)
                .sorted()
                .toList();
    }
}
