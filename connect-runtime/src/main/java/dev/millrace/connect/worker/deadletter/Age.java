package dev.millrace.connect.worker.deadletter;

import dev.millrace.connect.worker.definition.DeadLetterSettings;
import org.jspecify.annotations.Nullable;

/** The result of comparing a letter with the later records. One with a doubt is replayed only by its id. */
enum Age {
    CURRENT(null),
    OUTDATED(null),
    KEY_UNKNOWN("its key has a later record: set " + DeadLetterSettings.REPLAY_KEY
            + " to record_key if that replaces it, or to none if both are kept"),
    ORDER_UNKNOWN(
            "a record of its key is as old as the letter: if that is no newer value, replay the letter by its id"),
    RECORDS_GONE("the topic lacks some of the records since then: if its key has no newer value, replay the letter by"
            + " its id");

    private final @Nullable String doubt;

    Age(@Nullable String doubt) {
        this.doubt = doubt;
    }

    @Nullable
    String doubt() {
        return doubt;
    }
}
