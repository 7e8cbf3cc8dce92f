package dev.millrace.streams.runtime;

import dev.millrace.streams.config.Settings;
import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.process.StreamTask;
import dev.millrace.streams.process.TaskBlueprint;
import java.time.InstantSource;
import java.util.Map;

/** Runs a topology of this library's own operators. */
public record DslFrontEnd(Settings settings, InternalTopics topics) implements FrontEnd {

    @Override
    public FrontEnd withNames(Map<String, String> renamed) {
        return new DslFrontEnd(settings, topics.withNames(renamed));
    }

    @Override
    public boolean hasPersistentStores() {
        return topics.plan().subTopologies().stream()
                .anyMatch(sub -> !sub.stores().isEmpty());
    }

    /** The assumed size of a changed entry, to convert the cache's size from bytes to entries. */
    private static final int ENTRY_BYTES = 128;

    @Override
    public TaskFactory taskFactory(String processId, int thread) {
        int cacheEntries = (int) Math.min(Integer.MAX_VALUE, settings.cacheBytes() / ENTRY_BYTES / settings.threads());
        return setup -> new StreamTask(
                setup,
                topics.plan().subTopologies().get(setup.id().subTopology()),
                new TaskBlueprint(
                        topics,
                        settings.defaults(),
                        settings.failurePolicy(),
                        cacheEntries,
                        setup.counters(),
                        InstantSource.system()));
    }
}
