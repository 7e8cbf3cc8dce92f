package dev.millrace.rows.connect;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.jspecify.annotations.Nullable;

/**
 * Finds the fields of a topic's values that repeat the unnamed parts of their keys, so that these need no columns of their own. Only
 * the rows can tell that, so a later row may change the answer. One thread only.
 */
public final class RepeatedKey {

    /** Such a key may equal a count, a sum or a flag by chance. */
    private static final Pattern NUMBER = Pattern.compile("-?[0-9.]*|true|false");

    private static final Pattern SMALL_NUMBER = Pattern.compile("-?\\d{0,3}(\\.\\d*)?|true|false");
    private static final Pattern ID = Pattern.compile("(?i:(.*[^\\p{L}])?(id|key))|.*\\p{Ll}(Id|ID|Key)");
    private static final Pattern RANK = Pattern.compile("(?i).*(rank|position|place).*|pos");

    /** A small number is no coincidence if it has matched with so many values. */
    private static final int VALUES_MIN = 3;

    /** @param field of the value, with the same content; null if the part needs a column of its own */
    public record Match(KeyPart part, @Nullable String field) {}

    /**
     * @param fields those that have equalled a part in each row
     * @param values the first ones of the part
     */
    private record Evidence(List<String> fields, Set<String> values) {}

    private final Object key;
    private final List<String> fields;
    private final boolean isRevocable;
    private final Map<KeyPart, Evidence> evidence = new HashMap<>();

    /**
     * @param first has a key
     * @param isRevocable whether the sink can still give a part its column later. If not, only a single value is matched, and only
     *     beyond doubt
     */
    public RepeatedKey(ConnectRecord<?> first, boolean isRevocable) {
        this.key = first.key();
        this.fields = Fields.names(first.value());
        this.isRevocable = isRevocable;
        Stream.concat(KeyPart.of(key).stream(), KeyPart.withBounds(key).stream())
                .filter(part -> isRevocable ? part.isUnnamed() : part.path().isEmpty())
                .forEach(part -> evidence.put(part, new Evidence(candidates(part, first), new HashSet<>())));
        observe(first);
    }

    private List<String> candidates(KeyPart part, ConnectRecord<?> first) {
        List<String> equal = new ArrayList<>(fields);
        equal.removeAll(Fields.names(key));
        equal.removeIf(field -> !part.isIn(field, first));
        if (!isRevocable && NUMBER.matcher(key.toString()).matches()) {
            equal.removeIf(ID.asMatchPredicate().negate());
        }
        return isRevocable || equal.size() == 1 ? equal : new ArrayList<>();
    }

    /** Takes another record of the topic into account. */
    public void observe(ConnectRecord<?> record) {
        if (record.key() == null || record.value() == null) {
            return;
        }
        evidence.forEach((part, seen) -> {
            seen.fields.removeIf(field -> !part.isIn(field, record));
            if (!seen.fields.isEmpty() && seen.values.size() < VALUES_MIN) {
                seen.values.add(String.valueOf(KeyPart.comparable(part.read(record))));
            }
        });
    }

    /** Returns all parts of the key, in order. A ranking's window stays one part unless the value repeats one of its bounds. */
    public List<Match> matches() {
        List<Match> split = matches(KeyPart.withBounds(key));
        List<Match> bounds =
                split.stream().filter(match -> match.part.isBound()).toList();
        boolean splits = bounds.stream().anyMatch(match -> match.field != null)
                && bounds.stream().noneMatch(match -> match.field == null && fields.contains(match.part.name()));
        return splits ? split : matches(KeyPart.of(key));
    }

    private List<Match> matches(List<KeyPart> parts) {
        List<Match> matches = new ArrayList<>();
        List<String> free = new ArrayList<>(fields);
        for (KeyPart part : parts) {
            String field = part.path().size() == 1 && fields.contains(part.name()) ? part.name() : choose(part, free);
            free.remove(field);
            matches.add(new Match(part, field));
        }
        return matches;
    }

    /** Prefers a field whose name tells its role. A rank needs one, since ids too count from 1. */
    private @Nullable String choose(KeyPart part, List<String> free) {
        Evidence seen = evidence.get(part);
        if (seen == null) {
            return null;
        }
        boolean isRank = part.name().equals(KeyPart.RANK);
        boolean isTelling = !isRank
                && (seen.values.size() == VALUES_MIN
                        || !seen.values.stream().allMatch(SMALL_NUMBER.asMatchPredicate()));
        return Stream.concat(
                        seen.fields.stream().filter((isRank ? RANK : ID).asMatchPredicate()),
                        isTelling ? seen.fields.stream() : Stream.empty())
                .filter(free::contains)
                .findFirst()
                .orElse(null);
    }
}
