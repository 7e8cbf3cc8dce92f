package dev.millrace.connect.plan.group;

import dev.millrace.connect.plan.Work;
import java.util.Set;

/**
 * The result of a round for one worker.
 *
 * @param token that of the announcement that the leader has seen
 * @param workers the ids of all members
 */
public record Grant(long token, Set<Work> assigned, Set<String> workers) {}
