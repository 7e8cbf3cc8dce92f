package dev.millrace.cli.command.groups;

import dev.millrace.cli.command.BrokerCommand;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.survey.GroupText;
import dev.millrace.cli.survey.Survey;
import dev.millrace.operations.cluster.groups.OffsetMove;
import dev.millrace.operations.cluster.groups.Place;
import java.util.List;
import java.util.Optional;
import org.apache.commons.cli.OptionGroup;
import org.apache.commons.cli.Options;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** {@code millrace groups reset}: moves the offsets of a group. */
public final class GroupsResetCommand extends BrokerCommand {

    public GroupsResetCommand() {
        super(
                "groups reset",
                "NAME",
                "Moves the offsets of a group without members, and shows how much it replays or skips.");
        needs(ResourceType.GROUP, AclOperation.READ);
    }

    @Override
    protected Options ownOptions() {
        return new Options()
                .addOptionGroup(new OptionGroup()
                        .addOption(Command.valued("to", "PLACE", "The new position: " + Place.FORMS + "."))
                        .addOption(Command.valued(
                                "shift", "NUMBER", "The distance from the present offsets: " + Place.SHIFTS + ".")))
                .addOption(Command.repeated("topic", "TOPIC", "Only this topic. Default: those with offsets."))
                .addOption(Command.repeated("partition", "NUMBER", "Only this partition."))
                .addOption(Command.dryRun());
    }

    @Override
    protected Result run(Invocation invocation, Survey cluster) throws UsageException {
        String name = invocation.requiredArgument("NAME");
        Place place = place(invocation);
        List<Integer> partitions = invocation.numbers("partition", 0);
        List<OffsetMove> moves = cluster.groupChanges(invocation.has("dry-run"))
                .reset(name, place, invocation.values("topic"), partitions);
        return changed(invocation, moves, GroupText.moves(moves));
    }

    private static Place place(Invocation invocation) throws UsageException {
        Optional<String> shift = invocation.value("shift");
        if (shift.isPresent()) {
            return Place.parseShift(shift.get())
                    .orElseThrow(() -> new UsageException("--shift " + shift.get() + ": expected " + Place.SHIFTS));
        }
        String to = invocation
                .value("to")
                .orElseThrow(() -> new UsageException("--to or --shift is missing: name the new offsets"));
        return Place.parse(to).orElseThrow(() -> new UsageException("--to " + to + ": expected " + Place.FORMS));
    }
}
