package dev.millrace.connect.rest;

import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.deploy.history.ConnectorHistory;
import dev.millrace.connect.deploy.history.SavedOffsets;
import dev.millrace.connect.secret.LiteralSecrets;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.answer.ConnectorOffsets;
import dev.millrace.connect.worker.answer.ConnectorOffsets.Entry;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.config.OwnTopics;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.connect.worker.deployment.Deployments;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A connector's offsets as one caller may see and change them. Those of a source quote its records, such as the last key, so only
 * an administrator sees them. Others get a placeholder, which stands for the offset when they send it back: so they can reset,
 * edit other partitions, and undo. They move a sink only in its own topics.
 */
public record CallerOffsets(HttpRole role, ConnectWorker worker, Deployments deployments, String connector) {

    private static final String PRESENT = "needs the role administer";
    private static final String SAVED = PRESENT + "; before change ";

    public static CallerOffsets of(HttpRole role, ConnectWorker worker, String connector) {
        return new CallerOffsets(role, worker, new Deployments(worker, InstantSource.system()), connector);
    }

    public ConnectorOffsets read() {
        return new ConnectorOffsets(shown(worker.offsets(connector).offsets(), PRESENT));
    }

    public ConnectorHistory history() {
        ConnectorHistory history = deployments.history(connector);
        return new ConnectorHistory(
                history.revisions(), history.offsets().stream().map(this::shown).toList());
    }

    /** Returns a message about the result. */
    public String alter(ConnectorOffsets wanted) {
        String result = worker.alterOffsets(
                connector, wanted.offsets() == null ? wanted : new ConnectorOffsets(checked(wanted.offsets())));
        if (worker.connector(connector).type() == ConnectorType.SINK) {
            worker.doubtTables(connector, "This sink's offsets were changed");
        }
        return result;
    }

    /** Checks like {@link #alter}, since an administrator may restore them. */
    public SavedOffsets save(List<Entry> offsets) {
        return shown(deployments.saveOffsets(connector, checked(offsets)));
    }

    private SavedOffsets shown(SavedOffsets saved) {
        return new SavedOffsets(saved.number(), saved.timeMs(), shown(saved.offsets(), SAVED + saved.number()));
    }

    private List<Entry> shown(List<Entry> entries, String placeholder) {
        if (role.includes(HttpRole.ADMINISTER)) {
            return entries;
        }
        return entries.stream()
                .map(entry -> entry.offset() == null || isOfSink(entry)
                        ? new Entry(shown(entry.partition()), entry.offset())
                        : new Entry(shown(entry.partition()), Map.of(LiteralSecrets.HIDDEN, placeholder)))
                .toList();
    }

    /** A partition names a table, file or address, which may have a password. */
    private Map<String, @Nullable Object> shown(Map<String, @Nullable Object> partition) {
        if (partition == null || partition.containsKey(ConnectorOffsets.TOPIC)) {
            return partition;
        }
        Map<String, @Nullable Object> shown = new LinkedHashMap<>();
        partition.forEach((name, value) -> shown.put(
                name,
                value instanceof String text
                        ? LiteralSecrets.BY_NAME.replace(name, text, any -> LiteralSecrets.HIDDEN)
                        : value));
        return shown;
    }

    /** Goes by the form, since the history outlasts the connector. */
    private static boolean isOfSink(Entry entry) {
        return entry.offset() != null && entry.offset().keySet().equals(Set.of(ConnectorOffsets.OFFSET));
    }

    private List<Entry> checked(List<Entry> wanted) {
        if (wanted.stream().anyMatch(Objects::isNull)) {
            throw RequestRefusedException.badRequest(
                    "offsets contains null: give each entry a partition and an offset");
        }
        if (worker.connector(connector).type() == ConnectorType.SINK) {
            if (!role.includes(HttpRole.ADMINISTER)) {
                requireOwnTopics(wanted);
            }
            return wanted;
        }
        Map<String, Map<Object, Entry>> byPlaceholder = new HashMap<>();
        return wanted.stream()
                .map(entry -> revealed(entry, placeholder -> byPlaceholder.computeIfAbsent(placeholder, this::behind)))
                .toList();
    }

    private Entry revealed(Entry entry, Function<String, Map<Object, Entry>> behind) {
        Object placeholder = entry.offset() == null ? null : entry.offset().get(LiteralSecrets.HIDDEN);
        if (placeholder == null && !String.valueOf(entry.partition()).contains(LiteralSecrets.HIDDEN)) {
            return entry;
        }
        Entry stored = behind.apply(Objects.toString(placeholder, PRESENT)).get(key(entry.partition()));
        if (stored == null) {
            throw RequestRefusedException.badRequest("The offset of " + entry.partition() + " contains "
                    + LiteralSecrets.HIDDEN + ", but no single stored offset matches it: write it out");
        }
        return placeholder == null ? new Entry(stored.partition(), entry.offset()) : stored;
    }

    /** Returns the entries that a placeholder stands for, by their partitions as shown. Those that look alike are left out. */
    private Map<Object, Entry> behind(String placeholder) {
        List<Entry> entries = placeholder.equals(PRESENT)
                ? worker.offsets(connector).offsets()
                : deployments.history(connector).offsets().stream()
                        .filter(saved -> placeholder.equals(SAVED + saved.number()))
                        .flatMap(saved -> saved.offsets().stream())
                        .toList();
        return entries.stream()
                .collect(Collectors.groupingBy(entry -> key(shown(entry.partition()))))
                .entrySet()
                .stream()
                .filter(alike -> alike.getValue().size() == 1)
                .collect(Collectors.toMap(
                        Map.Entry::getKey, alike -> alike.getValue().get(0)));
    }

    /** JSON gives a number another class than the offset store does. */
    private static Object key(@Nullable Map<String, @Nullable Object> partition) {
        return String.valueOf(partition == null ? null : new TreeMap<>(partition));
    }

    /** The connector's own clients store a sink's offsets, some in tables and files that are named after the topic. */
    private void requireOwnTopics(List<Entry> wanted) {
        Predicate<String> reads = OwnTopics.ofSink(worker.worker().secrets().resolve(worker.config(connector)));
        Set<@Nullable Object> known = new HashSet<>();
        Stream.concat(
                        worker.offsets(connector).offsets().stream(),
                        deployments.history(connector).offsets().stream().flatMap(saved -> saved.offsets().stream()))
                .forEach(entry -> known.add(topic(entry)));
        for (Entry entry : wanted) {
            if (topic(entry) instanceof String topic && !reads.test(topic) && !known.contains(topic)) {
                throw new RequestRefusedException(
                        403,
                        "Connector " + connector + " does not read the topic " + topic
                                + ": only the role administer sets an offset there");
            }
        }
    }

    private static @Nullable Object topic(Entry entry) {
        return entry.partition() == null ? null : entry.partition().get(ConnectorOffsets.TOPIC);
    }
}
