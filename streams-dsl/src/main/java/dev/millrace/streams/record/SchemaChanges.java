package dev.millrace.streams.record;

import org.jspecify.annotations.Nullable;

/** Notices when a record has another schema than the one before it. Each deserializer has its own. One thread only. */
public final class SchemaChanges {

    private final Runnable listener;
    private @Nullable Object last;

    public SchemaChanges(Runnable listener) {
        this.listener = listener;
    }

    /** @param decoder that of the record, which is the same object for the same schema */
    @SuppressWarnings("ReferenceEquality")
    public void onRecord(Object decoder) {
        if (decoder != last) {
            last = decoder;
            listener.run();
        }
    }
}
