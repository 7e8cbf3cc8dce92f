package dev.millrace.rows.contract.end;

import java.util.List;
import java.util.Map;

/** Declares a sink. If it takes the key {@code table} and an entry lacks that, the pipeline renames each topic to its target's name. */
public abstract class SinkEnd extends ConnectorEnd {

    protected SinkEnd(EndType type, String connectorClass, Map<String, String> keys) {
        super(type, connectorClass, keys);
    }

    /** Returns how a configured entry writes. Mirrors and views need {@link WriteMode#UPSERT}, or else {@link #keepLastRows}. */
    public WriteMode mode(EndDraft draft) {
        return WriteMode.APPEND;
    }

    /** Returns the files that no other sink may write. A pattern stands for those of a family of topics. */
    public List<String> files(EndDraft draft) {
        return List.of();
    }

    /**
     * Makes a sink that appends records keep only the last one of each key in some topics. Returns whether it does.
     *
     * @param ofMirror whether a config that prevents it is a mistake
     */
    public boolean keepLastRows(EndDraft draft, List<String> topics, boolean ofMirror) {
        return false;
    }
}
