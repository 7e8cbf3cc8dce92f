package dev.millrace.cli.command;

import dev.millrace.cli.survey.Survey;
import dev.millrace.operations.cluster.SettingChange;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.commons.cli.Options;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** {@code millrace topics configure} and {@code millrace groups configure}: change settings. */
public final class ConfigureCommand extends BrokerCommand {
    private final String noun;
    private final ResourceType type;

    private ConfigureCommand(String noun, ResourceType type) {
        super(noun + "s configure", "NAME", "Changes settings of a " + noun + ", all or none.");
        needs(type, AclOperation.ALTER_CONFIGS);
        this.noun = noun;
        this.type = type;
    }

    public static ConfigureCommand ofTopics() {
        return new ConfigureCommand("topic", ResourceType.TOPIC);
    }

    public static ConfigureCommand ofGroups() {
        return new ConfigureCommand("group", ResourceType.GROUP);
    }

    @Override
    protected Options ownOptions() {
        return new Options()
                .addOption(Command.repeated("set", "SETTING=VALUE", "A new value."))
                .addOption(Command.repeated("unset", "SETTING", "A setting that returns to its default."))
                .addOption(Command.dryRun());
    }

    @Override
    protected Result run(Invocation invocation, Survey cluster) throws UsageException {
        String name = invocation.requiredArgument("NAME");
        Map<String, String> set = invocation.assignments("set");
        List<String> unset = invocation.values("unset");
        if (set.isEmpty() && unset.isEmpty()) {
            throw new UsageException("--set or --unset is missing: name a setting");
        }
        boolean dryRun = invocation.has("dry-run");
        List<SettingChange> changes = type == ResourceType.GROUP
                ? cluster.groupChanges(dryRun).configure(name, set, unset)
                : cluster.topicChanges(dryRun).configure(name, set, unset);
        List<String> lines = changes.stream()
                .map(change -> change.name() + ": " + Objects.toString(change.from(), "none") + " -> "
                        + Objects.toString(change.to(), "the default"))
                .toList();
        return changed(
                invocation,
                changes,
                lines.isEmpty() ? List.of(noun + " " + name + " has these settings already") : lines);
    }
}
