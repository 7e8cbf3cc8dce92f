package dev.millrace.broker.coordinator.group.shard;

import dev.millrace.broker.coordinator.group.GroupEvent;
import dev.millrace.broker.coordinator.group.Groups;
import dev.millrace.broker.statemachine.Decision;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;

/** Answers {@link ListGroups}. */
record ListGroupsRules(Groups groups) {

    Decision<GroupEvent> decide(ListGroups command) {
        Set<String> states = lowerCase(command.states());
        Set<String> types = lowerCase(command.types());
        List<ListedGroup> listed = groups.all().stream()
                .filter(group -> matches(group.type(), types) && matches(group.state(), states))
                .map(group -> new ListedGroup()
                        .setGroupId(group.id())
                        .setProtocolType(group.listedProtocolType())
                        .setGroupState(group.state())
                        .setGroupType(group.type()))
                .toList();
        return Decision.answer(command.callback(), listed);
    }

    private static boolean matches(String word, Set<String> filter) {
        return filter.isEmpty() || filter.contains(word.toLowerCase(Locale.ROOT));
    }

    private static Set<String> lowerCase(Collection<String> words) {
        return words.stream().map(word -> word.trim().toLowerCase(Locale.ROOT)).collect(Collectors.toSet());
    }
}
