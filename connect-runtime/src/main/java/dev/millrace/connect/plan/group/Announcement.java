package dev.millrace.connect.plan.group;

import dev.millrace.connect.plan.Work;
import java.util.Set;

/**
 * A worker's state when it joins a round of its group. The leader assigns from announcements alone.
 *
 * @param token identifies this announcement
 * @param planVersion the position in the config topic up to which the worker has read {@code planned}
 * @param generation the round that has granted {@code assigned}
 * @param held the work that runs, is stopping, or may start at any moment
 */
public record Announcement(
        String workerId,
        long token,
        String configTopic,
        long planVersion,
        Set<Work> planned,
        int generation,
        Set<Work> assigned,
        Set<Work> held) {}
