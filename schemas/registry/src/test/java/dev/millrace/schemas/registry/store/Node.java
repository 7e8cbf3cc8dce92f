package dev.millrace.schemas.registry.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.millrace.schemas.registry.log.Decision;
import dev.millrace.schemas.registry.log.Entry;
import dev.millrace.schemas.registry.log.SchemaLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The smallest registry: it gives each name the next id. Its state lists the applied entries as {@code name=id}. */
final class Node implements AutoCloseable {

    private final List<String> applied = new ArrayList<>();
    private final SchemaLog log;

    Node(String topic, Map<String, Object> settings, Duration timeout) {
        log = new TopicSchemaLog(topic, () -> settings, timeout, entry -> applied.add(text(entry)));
    }

    static Entry entry(String name, int id) {
        return new Entry(name.getBytes(UTF_8), Integer.toString(id).getBytes(UTF_8));
    }

    static String text(Entry entry) {
        return new String(entry.key(), UTF_8) + "=" + new String(requireNonNull(entry.value()), UTF_8);
    }

    SchemaLog log() {
        return log;
    }

    /** Returns the decision that gives the name a new id, also when it has one. */
    Decision<Integer> next(String name) {
        int id = applied.size() + 1;
        return new Decision<>(List.of(entry(name, id)), id);
    }

    int append(String name) {
        return log.write(() -> next(name));
    }

    List<String> read() {
        return log.read(() -> List.copyOf(applied));
    }

    List<String> readAvailable() {
        return log.readAvailable(() -> List.copyOf(applied));
    }

    @Override
    public void close() {
        log.close();
    }
}
