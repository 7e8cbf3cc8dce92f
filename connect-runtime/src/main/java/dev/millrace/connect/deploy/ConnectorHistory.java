package dev.millrace.connect.deploy;

import java.util.List;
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
}
