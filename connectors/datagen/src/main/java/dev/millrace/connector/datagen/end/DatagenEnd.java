package dev.millrace.connector.datagen.end;

import dev.millrace.connector.datagen.source.DatagenSettings;
import dev.millrace.rows.contract.end.EndDraft;
import dev.millrace.rows.contract.end.EndType;
import dev.millrace.rows.contract.end.KeyKind;
import dev.millrace.rows.contract.end.SourceEnd;
import dev.millrace.rows.contract.end.Topics;
import dev.millrace.rows.contract.end.Trait;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Generated records. Their description is the file at {@code path}, or the setting {@code description}. */
public final class DatagenEnd extends SourceEnd {

    private static final EndType TYPE = new EndType("datagen", List.of(), Set.of());

    public DatagenEnd() {
        super(TYPE, "dev.millrace.connector.datagen.DatagenSourceConnector", Map.of(DatagenSettings.FILE, "path"));
    }

    @Override
    public void configure(EndDraft draft) {
        if (draft.values("path").size() > 1) {
            throw draft.error("path", "is a list: name the one file that describes the records");
        }
        draft.values("path").forEach(file -> draft.set(DatagenSettings.FILE, draft.resolve(draft.directory(), file)));
        draft.set(DatagenSettings.TOPIC, draft.topic(), "topic");
        draft.set(EXACTLY_ONCE, "required");
    }

    @Override
    public Set<Trait> traits(Map<String, String> config) {
        return Set.of(Trait.GENERATED);
    }

    @Override
    public List<Topics> topics(Map<String, String> config) {
        return Topics.in(config, DatagenSettings.TOPIC);
    }

    @Override
    public KeyKind keyKind(Map<String, String> config) {
        return KeyKind.EVENTS;
    }
}
