package dev.millrace.operations.cluster.groups;

import java.util.List;

/**
 * A group with its members and partitions.
 *
 * @param coordinator the id of the broker that keeps the group
 * @param assignor empty for none
 */
public record GroupDetails(
        GroupSummary group, int coordinator, String assignor, List<Member> members, List<GroupPartition> partitions) {}
