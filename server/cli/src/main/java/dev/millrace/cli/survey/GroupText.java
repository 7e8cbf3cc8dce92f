package dev.millrace.cli.survey;

import dev.millrace.operations.cluster.groups.GroupDetails;
import dev.millrace.operations.cluster.groups.GroupPartition;
import dev.millrace.operations.cluster.groups.GroupSummary;
import dev.millrace.operations.cluster.groups.Member;
import dev.millrace.operations.cluster.groups.OffsetMove;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The text form of groups. */
public final class GroupText {
    private GroupText() {}

    public static List<String> list(List<GroupSummary> groups) {
        return Cells.table(
                List.of("group", "protocol", "state", "members", "topics", "lag"),
                3,
                groups,
                group -> List.of(
                        group.name(),
                        group.type(),
                        group.state(),
                        Cells.of(group.members()),
                        Cells.of(group.topics().size()),
                        Cells.of(group.lag())));
    }

    public static List<String> details(GroupDetails details) {
        GroupSummary group = details.group();
        List<String> lines = new ArrayList<>();
        lines.add("group " + group.name() + ": " + group.state() + ", protocol " + group.type()
                + (details.assignor().isEmpty() ? "" : ", assignor " + details.assignor())
                + ", coordinator " + details.coordinator() + (group.lag() == null ? "" : ", lag " + group.lag()));
        lines.add("");
        lines.addAll(details.partitions().isEmpty() ? List.of("no offsets") : partitions(details.partitions()));
        lines.add("");
        lines.addAll(details.members().isEmpty() ? List.of("no members") : members(details.members()));
        return lines;
    }

    public static List<String> moves(List<OffsetMove> moves) {
        return Cells.table(
                List.of("topic", "partition", "from", "to", "effect"),
                5,
                moves,
                move -> List.of(
                        move.topic(),
                        Cells.of(move.partition()),
                        Cells.of(move.from()),
                        Cells.of(move.to()),
                        effect(move)));
    }

    private static String effect(OffsetMove move) {
        Long distance = move.distance();
        String effect = distance == null
                ? "new offset"
                : distance == 0 ? "stays" : distance < 0 ? "replays " + -distance : "skips " + distance;
        return move.note() == null ? effect : effect + "; " + move.note();
    }

    private static List<String> partitions(List<GroupPartition> partitions) {
        return Cells.table(
                List.of("topic", "client", "partition", "offset", "end", "lag"),
                2,
                partitions,
                partition -> List.of(
                        partition.topic(),
                        Cells.of(partition.clientId()),
                        Cells.of(partition.partition()),
                        Cells.of(partition.offset()),
                        Cells.of(partition.end()),
                        Cells.of(partition.lag())));
    }

    private static List<String> members(List<Member> members) {
        return Cells.table(
                List.of("client", "host", "member", "partitions"),
                4,
                members,
                member -> List.of(
                        member.clientId(),
                        member.host(),
                        member.id(),
                        member.assignment().entrySet().stream()
                                .map(topic -> topic.getKey() + " " + Cells.list(topic.getValue()))
                                .collect(Collectors.joining("; "))));
    }
}
