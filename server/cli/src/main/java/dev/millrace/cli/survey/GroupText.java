package dev.millrace.cli.survey;

import dev.millrace.cli.TextTable;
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
        var table = new TextTable("group", "protocol", "state", "members", "topics", "lag").figuresFrom(3);
        groups.forEach(group -> table.add(
                group.name(),
                group.type(),
                group.state(),
                group.members(),
                group.topics().size(),
                group.lag()));
        return table.lines();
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
        var table = new TextTable("topic", "partition", "from", "to", "effect");
        moves.forEach(move -> table.add(move.topic(), move.partition(), move.from(), move.to(), effect(move)));
        return table.lines();
    }

    private static String effect(OffsetMove move) {
        Long distance = move.distance();
        String effect = distance == null
                ? "new offset"
                : distance == 0 ? "stays" : distance < 0 ? "replays " + -distance : "skips " + distance;
        return move.note() == null ? effect : effect + "; " + move.note();
    }

    private static List<String> partitions(List<GroupPartition> partitions) {
        var table = new TextTable("topic", "client", "partition", "offset", "end", "lag").figuresFrom(2);
        partitions.forEach(partition -> table.add(
                partition.topic(),
                partition.clientId(),
                partition.partition(),
                partition.offset(),
                partition.end(),
                partition.lag()));
        return table.lines();
    }

    private static List<String> members(List<Member> members) {
        var table = new TextTable("client", "host", "member", "partitions");
        members.forEach(member -> table.add(
                member.clientId(),
                member.host(),
                member.id(),
                member.assignment().entrySet().stream()
                        .map(topic -> topic.getKey() + " " + Cells.list(topic.getValue()))
                        .collect(Collectors.joining("; "))));
        return table.lines();
    }
}
