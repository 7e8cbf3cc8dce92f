package dev.millrace.connector.elasticsearch.task;

import dev.millrace.rows.Printable;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs each warning of a task once. Any thread. */
public final class Warnings implements Consumer<String> {

    private static final Logger LOG = LoggerFactory.getLogger(Warnings.class);

    /** Warnings name indexes and fields, whose number has no bound. */
    private static final int REMEMBERED_MAX = 10_000;

    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    @Override
    public void accept(String warning) {
        if (logged.size() >= REMEMBERED_MAX) {
            logged.clear();
        }
        if (logged.add(warning)) {
            LOG.warn("{}", Printable.line(warning));
        }
    }
}
