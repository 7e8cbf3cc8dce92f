package dev.millrace.connector.elasticsearch.source.reading;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.commons.codec.digest.MurmurHash3;
import org.jspecify.annotations.Nullable;

/**
 * The documents of a shard that were read from the index that it was shrunk, split or cloned from. Documents keep their
 * positions there, so the offsets of the origin's shards still apply, each to the documents that its shard had. Immutable.
 *
 * <p>Elasticsearch keeps only the origin's name, and does not tell how it routed documents. So an offset counts only if it is
 * {@linkplain #confirmedBy confirmed}; otherwise documents are read again, and none is lost.
 */
public final class Origin {

    /** Any offset tells the number of shards. Of more shards than these, not all are empty in practice. */
    private static final int PROBED_SHARDS = 16;

    private static final Comparator<Position> ORDER = Comparator.<Position, Position>comparing(
                    position -> position, Origin::compareValues)
            .thenComparingLong(Position::seqNo);

    /** Looks up the stored offsets of source partitions. */
    public interface Offsets
            extends Function<List<Map<String, String>>, Map<Map<String, String>, Map<String, Object>>> {}

    /**
     * A document that the successor has.
     *
     * @param routing the text by which its shard was chosen
     */
    public record Witness(Position position, String routing) {}

    private final String name;
    /** The number of the origin's shards; 0 if its offsets don't tell. */
    private final int count;
    /** The origin's shards whose documents this shard has. */
    private final List<Integer> numbers;

    private final Map<Integer, Position> positions;

    private Origin(String name, int count, List<Integer> numbers, Map<Integer, Position> positions) {
        this.name = name;
        this.count = count;
        this.numbers = numbers;
        this.positions = positions;
    }

    /**
     * Returns null if nothing was read from an origin of the shard.
     *
     * @throws IllegalArgumentException for an offset of another kind
     */
    public static @Nullable Origin of(Shard shard, boolean hasField, Offsets stored) {
        for (String name : shard.origins()) {
            List<Map<String, Object>> probed =
                    stored
                            .apply(partitions(
                                    name,
                                    IntStream.range(0, PROBED_SHARDS).boxed().toList()))
                            .values()
                            .stream()
                            .filter(Objects::nonNull)
                            .toList();
            if (!probed.isEmpty()) {
                int count = probed.stream()
                        .mapToInt(offset -> offset.get(Position.SHARDS) instanceof Number n ? n.intValue() : 0)
                        .max()
                        .orElse(0);
                return of(shard, name, count, hasField, stored);
            }
        }
        return null;
    }

    private static Origin of(Shard shard, String name, int count, boolean hasField, Offsets stored) {
        int first = shard.number() * count / shard.count();
        List<Integer> numbers = IntStream.range(first, first + Math.max(1, count / shard.count()))
                .boxed()
                .toList();
        Map<Map<String, String>, Map<String, Object>> offsets = stored.apply(partitions(name, numbers));
        Map<Integer, Position> positions = new HashMap<>();
        for (int number : numbers) {
            Map<String, Object> offset = offsets.get(Shard.partition(name, number));
            Position position = offset == null ? null : Position.of(offset, null, hasField);
            if (position != null) {
                positions.put(number, position);
            }
        }
        return new Origin(name, count, numbers, positions);
    }

    private static List<Map<String, String>> partitions(String index, List<Integer> numbers) {
        return numbers.stream().map(number -> Shard.partition(index, number)).toList();
    }

    public String name() {
        return name;
    }

    /** Returns the documents that were read last from the origin's shards. */
    public List<String> lastIds() {
        return positions.values().stream()
                .flatMap(position -> position.ids().stream())
                .toList();
    }

    /**
     * Returns the origin with those offsets whose last document the successor has in the same position. Returns it without
     * offsets if such a document seems to belong to another shard.
     */
    public Origin confirmedBy(List<Witness> witnesses) {
        Map<Integer, Position> confirmed = new HashMap<>();
        for (Map.Entry<Integer, Position> shard : positions.entrySet()) {
            Position position = shard.getValue();
            for (Witness witness : witnesses) {
                if (witness.position().isTiedWith(position)
                        && position.ids().containsAll(witness.position().ids())) {
                    if (count == 0 || number(witness.routing()) != shard.getKey()) {
                        return new Origin(name, count, numbers, Map.of());
                    }
                    confirmed.put(shard.getKey(), position);
                }
            }
        }
        return new Origin(name, count, numbers, confirmed);
    }

    /** Returns the number of shards with an offset. */
    public int offsetCount() {
        return positions.size();
    }

    /** Returns the position up to which all documents were read; null for the beginning. */
    public @Nullable Position start() {
        return positions.size() < numbers.size()
                ? null
                : positions.values().stream().min(ORDER).orElse(null);
    }

    /** Returns whether a document was read from the origin. */
    public boolean hasRead(Position document, String routing) {
        Position read = positions.isEmpty() ? null : positions.get(number(routing));
        if (read == null) {
            return false;
        }
        int order = ORDER.compare(document, read);
        return order < 0 || (order == 0 && !document.isAfter(read));
    }

    /** Returns the origin's shard of a document, as Elasticsearch routes it without {@code number_of_routing_shards}. */
    private int number(String routing) {
        if (numbers.size() == 1) {
            return numbers.get(0);
        }
        int splits = Math.max(1, 10 - (Integer.SIZE - Integer.numberOfLeadingZeros(count - 1)));
        return Math.floorMod(MurmurHash3.hash32x86(routing.getBytes(UTF_16LE)), count << splits) >> splits;
    }

    private static int compareValues(Position a, Position b) {
        if (a.value() instanceof Long x && b.value() instanceof Long y) {
            return Long.compare(x, y);
        }
        if (a.value() instanceof Number x && b.value() instanceof Number y) {
            return Double.compare(x.doubleValue(), y.doubleValue());
        }
        return Arrays.compareUnsigned(
                String.valueOf(a.value()).getBytes(UTF_8),
                String.valueOf(b.value()).getBytes(UTF_8));
    }
}
