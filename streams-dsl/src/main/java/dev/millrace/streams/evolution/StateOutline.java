package dev.millrace.streams.evolution;

import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.TopicLayout;
import java.util.List;

/**
 * The facts about an application that decide which state it continues. They are plain data, so a process without the application's
 * code can make that decision. Deployed configs store the components by their names.
 *
 * @param keep the user's pairs {@code NEW:OLD}
 * @param discard the topics that may be left behind
 */
public record StateOutline(
        String applicationId,
        List<TopicRole> roles,
        List<TableAggregate> aggregates,
        List<String> keep,
        List<String> discard) {

    public static final String KEEP_SETTING = "internal.topics.keep";
    public static final String DISCARD_SETTING = "internal.topics.discard";

    public static StateOutline of(String applicationId, TopicLayout topics, List<String> keep, List<String> discard) {
        return new StateOutline(
                applicationId,
                TopicRoles.of(topics),
                topics instanceof InternalTopics own ? TableAggregate.of(own) : List.of(),
                keep,
                discard);
    }
}
