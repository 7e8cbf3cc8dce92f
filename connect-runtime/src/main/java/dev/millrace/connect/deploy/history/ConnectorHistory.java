package dev.millrace.connect.deploy.history;

import dev.millrace.connect.deploy.Change;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The history of a connector without its secrets, oldest entries first. */
public record ConnectorHistory(List<Entry> revisions, List<SavedOffsets> offsets) {
    /** A {@link Revision} as its differences from the previous one. */
    public record Entry(
            int number,
            long timeMs,
            Change.Action action,
            @Nullable String deployment,
            List<Change.Setting> settings) {}

    public static ConnectorHistory of(String connector, History history, ConfigForms forms) {
        List<Entry> entries = new ArrayList<>();
        Map<String, String> previous = Map.of();
        for (Revision revision : history.revisions(connector)) {
            Map<String, String> config = forms.revealed(revision.config());
            entries.add(new Entry(
                    revision.number(),
                    revision.timeMs(),
                    revision.action(),
                    revision.deployment(),
                    Change.Setting.between(previous, config, forms::masked)));
            previous = config;
        }
        return new ConnectorHistory(entries, history.offsets(connector));
    }
}
