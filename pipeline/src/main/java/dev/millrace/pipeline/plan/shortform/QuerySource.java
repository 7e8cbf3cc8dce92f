package dev.millrace.pipeline.plan.shortform;

import dev.millrace.connect.plugin.Ends;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.pipeline.declaration.Endpoint;
import dev.millrace.pipeline.declaration.Place;
import dev.millrace.pipeline.graph.PlannedTopics;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.end.KeyKind;
import dev.millrace.rows.contract.end.SettingRole;
import dev.millrace.rows.contract.end.SourceEnd;
import dev.millrace.rows.contract.end.Topics;
import dev.millrace.rows.contract.end.Trait;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A source as queries read it.
 *
 * @param topics none if they are not known before it runs
 * @param selected the columns that {@code select} computes
 * @param altersColumn whether the values of a column may differ from those in the records' keys
 */
public record QuerySource(
        Place place,
        SourceEnd end,
        Map<String, String> config,
        List<Topics> topics,
        Set<String> selected,
        Predicate<String> altersColumn) {

    static QuerySource of(SourceDraft draft, Ends ends) {
        Endpoint endpoint = draft.endpoint();
        // The key of a file's row is taken after select, and that of a table's row before.
        return new QuerySource(
                endpoint.place(),
                ends.source(draft.config()),
                draft.config(),
                draft.topics(),
                endpoint.select().keySet(),
                column -> draft.isGiven(ConnectorDefinition.TRANSFORMS)
                        || (endpoint.url() != null && endpoint.select().containsKey(column)));
    }

    static QuerySource ofConnector(Place place, Map<String, String> config, Ends ends) {
        return new QuerySource(
                place,
                ends.source(config),
                config,
                ShortForm.topicsOf(config, ends),
                Set.of(),
                column -> config.containsKey(ConnectorDefinition.TRANSFORMS));
    }

    /** Returns whether a record replaces or deletes the row of its key, in a topic with or without keys of the source's own. */
    public boolean changesRows(boolean hasKeys) {
        boolean repeatsKeys = !Set.of(KeyKind.NONE, KeyKind.UNIQUE).contains(PlannedTopics.keys(end, config));
        return Mirror.isEnabled(config) || (hasKeys && repeatsKeys);
    }

    /** Returns whether a column's type follows from the input of the moment, and from no setting. */
    public boolean guessesType(String column) {
        List<String> settings = end.settings(SettingRole.COLUMN_TYPE);
        return !settings.isEmpty()
                && settings.stream()
                        .map(setting -> setting.replace("NAME", column))
                        .noneMatch(setting -> config.keySet().stream().anyMatch(setting::equalsIgnoreCase));
    }

    public boolean readsFiles() {
        return end.traits(config).contains(Trait.FILES);
    }

    public Map<String, String> configFor(SourceEnd.Use use) {
        Map<String, String> copy = new HashMap<>(config);
        end.prepare(use, copy);
        return copy;
    }

    /** Leaves out the config, which contains passwords. */
    @Override
    public String toString() {
        return place.toString();
    }
}
